package classpages

import (
	"net/http"
	"time"

	"lockstep/server/classroom/keyring"
	"lockstep/server/classroom/room"
	"lockstep/server/site"
	"lockstep/web/playground/shop"
	"lockstep/web/text/phrase"
)

// servePresenter serves the presenter's page to the room's owner, and the key form to anyone
// else.
func (rp *roomPages) servePresenter(v *roomRequest) {
	if v.owner {
		rp.serveOwnerPage(v, rolePresenter)
		return
	}
	rp.forms.serveKeyForm(v, http.StatusOK, "")
}

// addPresenterControls adds the fields that only the presenter's page has.
func (rp *roomPages) addPresenterControls(v *roomRequest, page *roomData) {
	x := page.Room
	x.Screen, x.CSV = "screen", "answers.csv"
	x.Lessons, x.Classes = rp.views.content.lessonsOf(v), rp.classes.choices(v)
	if v.topic != 0 {
		x.ReturnTo = v.scenes[0].Lesson
	}
	if first := &v.scenes[0]; first.Lesson == "" && first.Slug != shop.Scenario {
		x.Scenarios = []topicChoice{{first.Slug, rp.views.content.sceneTitle(v.lang, first)}}
	}
	if definition, ok := rp.views.library.Get(shop.Scenario); ok {
		x.Scenarios, x.HasShop = append(x.Scenarios, topicChoice{shop.Scenario, definition.Title(v.lang)}), true
	}
	x.Retention = rp.retention(v, page.Phrases)
	x.Options = []string{"1", "2", "3", "4", "5", "6"} // package room allows up to six options
	x.LinkRoot = rp.layout.RootURL(v.r)
	x.KeyLink = presenterLink(x.LinkRoot, v.r, v.code)
}

// presenterLink returns the address that opens a room of the request's browser in any other.
func presenterLink(root string, r *http.Request, code room.Code) string {
	return root + site.LangOf(r) + "/room/" + string(code) + "/drive#key=" + keyring.Rooms.Key(r, code)
}

// retention returns the notice of when the room will be deleted. An open room shows the
// earliest possible date, which stays true however long the page is left open.
func (rp *roomPages) retention(v *roomRequest, say phrase.Catalog) string {
	if rp.keep == 0 {
		return ""
	}
	key, end := "room.retention.ended", v.ended
	if end.IsZero() {
		key, end = "room.retention.open", time.Now()
	}
	text := say.Say(key, "date", end.Add(rp.keep).UTC().Format("2006-01-02 15:04 UTC"))
	if rp.inMemory {
		return say.Say("sentence.and", "sentence", text, "more", say.Say("room.retention.memory"))
	}
	return text
}
