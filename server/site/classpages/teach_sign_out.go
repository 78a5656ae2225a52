package classpages

import (
	"crypto/rand"
	"errors"
	"log/slog"
	"net/http"
	"slices"

	"lockstep/server/classroom/classes"
	"lockstep/server/classroom/keyring"
	"lockstep/server/classroom/room"
	"lockstep/server/connections/clientaddr"
	"lockstep/server/site"
	"lockstep/web/text/phrase"
)

// signedOutCookie changes with each sign-out. It tells the browser's other pages to leave: see
// web/static/page/sign-out.js.
const signedOutCookie = "lockstep-signed-out"

// maxExpiredCookies keeps a response's header within the 4 KiB that nginx allows by default.
const maxExpiredCookies = 45

// signOutPage makes a browser no more an instructor's than a new one, so that a lectern can be left to its
// next user. It first offers what would be out of reach afterwards. The keys themselves stay valid, because
// saved links and other devices have them too.
type signOutPage struct {
	rooms   site.Rooms       // nil if the server has no rooms
	classes *classes.Service // nil if it has no classes
	content *roomContent
	isTeach bool // the server is lockstep teach
	layout  *site.PageLayout
	errors  *site.ErrorPages
	log     *slog.Logger
}

// signOutData is the data for sign-out.html.
type signOutData struct {
	*site.View
	HoldsKeys    bool
	OwnedRooms   []signOutItem
	OwnedClasses []signOutItem
	IsTeach      bool
	Problem      string
}

// A signOutItem is a room or a class whose key the browser holds.
type signOutItem struct {
	Code  room.Code
	Title string
	Page  string // the relative URL of its owner's page
	Link  string // the absolute one, with the key

	// These describe a room.
	Answers              string // the relative URL of its CSV file
	IsOpen               bool
	IsPresentedElsewhere bool
}

// signOutItemData is the data for one item of a list.
type signOutItemData struct {
	*site.View
	Item signOutItem
}

// With returns the data for an item.
func (d *signOutData) With(item signOutItem) signOutItemData { return signOutItemData{d.View, item} }

// Back returns the relative URL of the list of talks, or of the home page if there is no such list.
func (d *signOutData) Back() string {
	if d.HasRooms {
		return "../teach"
	}
	return "../"
}

var signOutTemplate = site.NewPageTemplate[*signOutData]("sign-out.html")

// keyCookies returns the names of the cookies that make a browser an instructor's. They count even if this
// server no longer accepts them.
func keyCookies(r *http.Request) (names []string) {
	for _, c := range r.Cookies() {
		if c.Name == instructorCookie || c.Name == demoKeyCookie || keyring.IsOwnersCookie(c.Name) {
			names = append(names, c.Name)
		}
	}
	return names
}

// holdsKeys reports whether a browser has anything to sign out of.
func holdsKeys(r *http.Request) bool { return len(keyCookies(r)) > 0 }

func (p *signOutPage) register(mux *http.ServeMux) {
	for _, lang := range phrase.Languages {
		mux.HandleFunc("GET /"+lang+"/teach/sign-out", p.serve)
		mux.HandleFunc("POST /"+lang+"/teach/sign-out", p.signOut)
	}
}

func (p *signOutPage) serve(w http.ResponseWriter, r *http.Request) {
	page := p.view(r)
	if !page.HoldsKeys {
		// The cache may have a private talk's images, or its page from an earlier release. A browser may take
		// seconds to clear it, which would delay the cookies if they were in the same response.
		w.Header().Set("Clear-Site-Data", `"cache"`)
	}
	signOutTemplate.ServeUncached(w, page, http.StatusOK)
}

// signOut ends the rooms that the form names, and then takes the browser's keys.
func (p *signOutPage) signOut(w http.ResponseWriter, r *http.Request) {
	r.Body = http.MaxBytesReader(w, r.Body, maxKeyForm)
	if err := r.ParseForm(); err != nil {
		p.errors.Serve(w, r, http.StatusBadRequest)
		return
	}
	if err := p.endRooms(r, r.PostForm["end"]); err != nil {
		p.log.Error("site: cannot end a room at sign-out", "err", err)
		page := p.view(r)
		page.Problem = page.Say("site.sign-out.not-ended")
		signOutTemplate.ServeUncached(w, page, http.StatusServiceUnavailable)
		return
	}

	names := keyCookies(r)
	for _, name := range names[:min(len(names), maxExpiredCookies)] {
		keyring.Expire(w, name)
	}
	if len(names) > maxExpiredCookies { // early releases had no limit
		site.Redirect(w, r, "sign-out", http.StatusTemporaryRedirect)
		return
	}

	http.SetCookie(w, &http.Cookie{
		Name:     signedOutCookie,
		Value:    rand.Text(),
		Path:     "/",
		Secure:   clientaddr.Secure(r),
		SameSite: http.SameSiteLaxMode,
	})
	site.SeeOther(w, "sign-out")
}

// endRooms ends those of the browser's rooms that have one of the codes.
func (p *signOutPage) endRooms(r *http.Request, codes []string) error {
	if len(codes) == 0 {
		return nil // signing out must work while the store is down
	}

	owned, failure := ownedRooms(p.rooms, p.content, r)
	chosen := slices.DeleteFunc(owned, func(o ownedRoom) bool { return !slices.Contains(codes, string(o.Code())) })
	if len(chosen) < len(codes) && failure != nil {
		return failure
	}
	for _, o := range chosen {
		if err := o.End(); err != nil {
			return err
		}
	}
	return nil
}

// view lists what the browser has keys to.
func (p *signOutPage) view(r *http.Request) *signOutData {
	lang := site.LangOf(r)
	page := &signOutData{View: p.layout.View(lang, "teach/sign-out"), HoldsKeys: holdsKeys(r), IsTeach: p.isTeach}
	page.Main = "sign-out"
	page.Title = page.Say("site.sign-out") + " · Lockstep"
	page.EndsAtSignOut = page.HoldsKeys
	root := p.layout.RootURL(r)

	rooms, roomsErr := ownedRooms(p.rooms, p.content, r)
	for _, o := range rooms {
		at := "../room/" + string(o.Code())
		page.OwnedRooms = append(page.OwnedRooms, signOutItem{
			Code:                 o.Code(),
			Title:                o.Title,
			Page:                 at + "/drive",
			Link:                 presenterLink(root, r, o.Code()),
			Answers:              at + "/answers.csv",
			IsOpen:               !o.HasEnded,
			IsPresentedElsewhere: o.IsPresentedElsewhere(r),
		})
	}

	taught, classesErr := ownedClasses(p.classes, r)
	for _, class := range slices.Backward(taught) {
		page.OwnedClasses = append(page.OwnedClasses, signOutItem{
			Code:  class.Code,
			Title: class.Title,
			Page:  "../class/" + string(class.Code) + "/table",
			Link:  instructorLink(root, lang, class.Code, keyring.Classes.Key(r, class.Code)),
		})
	}

	if errors.Join(roomsErr, classesErr) != nil {
		page.Problem = page.Say("site.sign-out.incomplete")
	}
	return page
}
