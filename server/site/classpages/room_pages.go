package classpages

import (
	"errors"
	"log/slog"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"lockstep/server/classroom/room"
	"lockstep/server/connections/clientaddr"
	"lockstep/server/course/deck"
	"lockstep/server/site"
	"lockstep/sim/scenario"
	"lockstep/web/text/phrase"
)

// roomPages serves a room's pages for the audience, the projector and the presenter.
type roomPages struct {
	loader   *roomLoader
	views    *roomViewBuilder
	demos    *roomDemos // nil if the server runs no demos
	classes  *classRooms
	forms    *joinForms
	keep     time.Duration // how long a room is kept after it ends; 0 hides the deletion date
	inMemory bool          // rooms are lost when the server stops
	cache    *site.PageCache
	layout   *site.PageLayout
	errors   *site.ErrorPages
	log      *slog.Logger
}

func (rp *roomPages) register(mux *http.ServeMux) {
	for _, lang := range phrase.Languages {
		at := "/" + lang + "/room/{code}"
		mux.HandleFunc("GET "+at, rp.loader.withRoom(rp.serveViewer))
		mux.HandleFunc("GET "+at+"/screen", rp.loader.withRoom(rp.serveScreen))
		mux.HandleFunc("GET "+at+"/drive", rp.loader.withRoom(rp.servePresenter))
		mux.HandleFunc("GET "+at+"/outline", rp.loader.withRoom(rp.serveOutline))
	}
}

// serveViewer serves the audience's page, which is the same for every viewer of a room.
func (rp *roomPages) serveViewer(v *roomRequest) {
	identifyBrowser(v)
	rp.serveShared(v, roleViewer)
}

// identifyBrowser gives a browser its person cookie, before its page connects to the room.
func identifyBrowser(v *roomRequest) {
	if clientaddr.PersonID(v.r) == "" {
		http.SetCookie(v.w, clientaddr.NewPersonCookie(clientaddr.Secure(v.r)))
	}
}

// serveScreen serves the projector's page. Only the owner's has controls.
func (rp *roomPages) serveScreen(v *roomRequest) {
	if v.owner {
		rp.serveOwnerPage(v, roleProjector)
		return
	}
	rp.serveShared(v, roleProjector)
}

// serveShared serves a cached room page, which must hold nothing specific to the
// visitor.
func (rp *roomPages) serveShared(v *roomRequest, role string) {
	host := rp.layout.RootURL(v.r)
	key := strings.Join([]string{v.lang, "room", string(v.code), role, strconv.Itoa(v.topic), strconv.Itoa(v.index), strconv.Itoa(len(v.scenes)), host}, "/")
	if v.slide != deck.TitleID { // every page reloads for a title, but seldom for another slide
		v.slide = ""
	}
	key += v.slide
	if v.demo != nil {
		key += v.demo.ID
	}
	p, err := rp.cache.Get(v.r.Context(), key, func() (*site.Page, error) {
		result, err := rp.views.build(v.r.Context(), v, role, host)
		if err != nil {
			return nil, err
		}
		return roomTemplate.Render(result)
	})
	if err != nil {
		rp.serveError(v, err)
		return
	}
	p.Serve(v.w, v.r)
}

func (rp *roomPages) serveError(v *roomRequest, err error) {
	if v.r.Context().Err() != nil {
		return // the client has disconnected
	}
	rp.log.Error("site: cannot render room", "scenario", v.scene().Slug, "err", err)
	if errors.Is(err, scenario.ErrUnknown) || errors.Is(err, scenario.ErrOutdated) {
		export := rp.layout.RootURL(v.r) + v.lang + "/room/" + string(v.code) + "/answers.csv"
		rp.forms.serveJoin(v.w, v.r, "", http.StatusGone, "room.scenario.missing", "address", export)
		return
	}
	rp.errors.Serve(v.w, v.r, http.StatusInternalServerError)
}

// serveOwnerPage serves an uncached room page with the owner's controls.
func (rp *roomPages) serveOwnerPage(v *roomRequest, role string) {
	identifyBrowser(v)
	root := rp.layout.RootURL(v.r)
	result, err := rp.views.build(v.r.Context(), v, role, root)
	if err != nil {
		rp.serveError(v, err)
		return
	}
	rp.addOutline(v, result)
	if role == rolePresenter {
		result.Room.Unreachable = rp.layout.UnreachableNotice(result.Phrases, root)
		rp.addPresenterControls(v, result)
	}
	roomTemplate.ServeUncached(v.w, result, http.StatusOK)
}

func (rp *roomPages) addOutline(v *roomRequest, page *roomData) {
	page.Room.Owner = true
	if rp.demos != nil {
		page.Room.Demos = rp.demos.menu(v)
	}
	rp.views.content.addTalkNotes(v, page.Room.Slides)
	rp.views.completeOutline(v, page)
}

// serveOutline serves the rows, steps and printed pages of another of the room's lessons to its owner.
func (rp *roomPages) serveOutline(v *roomRequest) {
	slug := v.r.FormValue("lesson")
	v.topic = slices.IndexFunc(v.scenes, func(s room.Scene) bool { return s.Lesson == slug })
	if !v.owner || slug == "" || v.topic < 0 {
		rp.errors.Serve(v.w, v.r, http.StatusNotFound)
		return
	}
	v.index = v.topic
	page, err := rp.views.buildScene(v.r.Context(), v, rolePresenter)
	if err != nil {
		rp.serveError(v, err)
		return
	}
	rp.views.content.addSlides(v, page)
	rp.addOutline(v, page)
	v.w.Header().Set("Content-Type", "text/html; charset=utf-8")
	if err := roomTemplate.Execute(v.w, "other-lesson", page); err != nil && v.r.Context().Err() == nil {
		rp.log.Error("site: cannot render outline", "lesson", slug, "err", err)
	}
}
