package classpages

import (
	"errors"
	"net/http"
	"net/url"
	"strings"

	"lockstep/server/classroom/classes"
	"lockstep/server/classroom/room"
	"lockstep/server/classroom/roomserver"
	"lockstep/server/site"
	"lockstep/sim/truncate"
	"lockstep/web/text/phrase"
)

// codeExample is the sample room code in the join form.
const codeExample = "K7M 4QX"

// joinForms serves the forms that ask for a room code, the presenter's key or the instructor
// token, and the page that waits for an unavailable room.
type joinForms struct {
	layout *site.PageLayout
	errors *site.ErrorPages
}

// joinData is the data for the forms that lead into a room.
type joinData struct {
	*site.View
	Join *joinView
}

var joinTemplate = site.NewPageTemplate[*joinData]("join.html")

func (f *joinForms) register(mux *http.ServeMux) {
	mux.HandleFunc("GET /r", redirectToJoin)
	mux.HandleFunc("GET /r/{code}", redirectToRoom)
	for _, lang := range phrase.Languages {
		mux.HandleFunc("GET /"+lang+"/room", f.serveEntry)
	}
}

// joinView is the data for join.html, which asks for a room code, a key or a token.
type joinView struct {
	Title, About string
	Problem      string // why the last submission failed, if it did
	Action       string // relative URL of the form's target
	Typed        string // the submitted code
	Example      string // a sample code
	Code         string // the room's code, if the form asks for its key
	AsksToken    bool   // the form asks for the instructor token
	Refused      bool   // no token would admit the visitor, so the page has no form
	Waiting      bool   // the page reloads by itself and has no form
	Fields       []hiddenField
}

// A hiddenField carries a value of a refused form into the form that asks for the token.
type hiddenField struct{ Name, Value string }

// redirectToJoin redirects /r, the short URL shown on the projector, to the join form.
func redirectToJoin(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Vary", "Accept-Language")
	site.Redirect(w, r, site.PreferredLang(r)+"/room", http.StatusFound)
}

// redirectToRoom redirects /r/CODE, the URL in the QR code, to the room in the browser's
// language. A malformed code goes to the join form.
func redirectToRoom(w http.ResponseWriter, r *http.Request) {
	typed := r.PathValue("code")
	to := "../" + site.PreferredLang(r) + "/room"
	if code, err := room.ParseCode(typed); err == nil {
		to += "/" + string(code)
	} else {
		to += "?code=" + url.QueryEscape(truncateInput(typed))
	}
	w.Header().Set("Vary", "Accept-Language")
	w.Header().Set("Location", to)
	w.WriteHeader(http.StatusFound)
}

// serveEntry serves the join form, or redirects to the room whose code was submitted.
func (f *joinForms) serveEntry(w http.ResponseWriter, r *http.Request) {
	typed := r.FormValue("code")
	if typed == "" {
		f.serveJoin(w, r, "", http.StatusOK, "")
		return
	}
	code, err := room.ParseCode(typed)
	if err != nil {
		f.serveMalformedCode(w, r, typed)
		return
	}
	site.SeeOther(w, "room/"+string(code))
}

// serveMalformedCode serves the join form with an error about the code's format.
func (f *joinForms) serveMalformedCode(w http.ResponseWriter, r *http.Request, typed string) {
	f.serveJoin(w, r, typed, http.StatusNotFound, "room.enter.malformed", "text", truncateInput(typed), "code", codeExample)
}

// serveJoin serves the join form, with the submitted code. The problem is the key of an error
// message, or "" for none, and args fill in that phrase.
func (f *joinForms) serveJoin(w http.ResponseWriter, r *http.Request, typed string, status int, problem string, args ...string) {
	lang := site.LangOf(r)
	rest := strings.TrimPrefix(r.URL.EscapedPath(), "/"+lang+"/")
	if len(rest) > site.MaxPathLength {
		f.errors.Serve(w, r, http.StatusNotFound)
		return
	}

	v := &joinData{View: f.layout.View(lang, rest)}
	v.PublicURL = strings.TrimSuffix(f.layout.RootURL(r), "/")
	v.EndsAtSignOut = r.PostForm.Has("token") || r.PostForm.Has("key")
	v.Join = &joinView{
		Title:   v.Say("room.enter"),
		About:   v.Say("room.lede"),
		Problem: sayProblem(v, problem, args...),
		Action:  strings.Repeat("../", strings.Count(rest, "/")) + "room",
		Typed:   truncateInput(typed),
		Example: codeExample,
	}
	f.write(w, v, status)
}

// serveKeyForm serves the form that asks for the presenter's key. The problem is the key of
// an error message, or "" for none.
func (f *joinForms) serveKeyForm(v *roomRequest, status int, problem string) {
	page := &joinData{View: f.layout.View(v.lang, "room/"+string(v.code)+"/drive")}
	page.EndsAtSignOut = true
	page.Join = &joinView{
		Title:   page.Say("room.claim"),
		About:   page.Say("room.claim.about"),
		Problem: sayProblem(page, problem),
		Action:  "claim",
		Code:    string(v.code),
	}
	f.write(v.w, page, status)
}

// An instructorPage is a request that only an instructor may make.
type instructorPage struct {
	target string        // the path below the language's root to which the form for the token posts
	phrase string        // the key of its title; that of its introduction adds ".about"
	fields []hiddenField // what the form must send again
}

// serveRefusal explains an error of [instructorGate.admitToTalk], and asks for the token if the server has one.
func (f *joinForms) serveRefusal(w http.ResponseWriter, r *http.Request, err error, page instructorPage) {
	lang := site.LangOf(r)
	rest := strings.TrimPrefix(r.URL.EscapedPath(), "/"+lang+"/")
	if len(rest) > site.MaxPathLength {
		f.errors.Serve(w, r, http.StatusNotFound)
		return
	}

	v := &joinData{View: f.layout.View(lang, rest)}
	v.EndsAtSignOut = true
	v.Join = &joinView{Title: v.Say(page.phrase), About: v.Say(page.phrase + ".about")}
	if refusal, ok := errors.AsType[classes.Refusal](err); ok {
		v.Join.Problem = v.Say("site.class.error." + string(refusal))
		v.Join.Refused = true
		f.write(w, v, http.StatusForbidden)
		return
	}

	v.Join.AsksToken = true
	v.Join.Action = strings.Repeat("../", strings.Count(rest, "/")) + (&url.URL{Path: page.target}).EscapedPath()
	v.Join.Fields = page.fields

	status := http.StatusForbidden
	if errors.Is(err, roomserver.ErrTooOften) {
		w.Header().Set("Retry-After", "2")
		v.Join.Problem = v.Say("room.open.token.slow")
		status = http.StatusTooManyRequests
	} else if r.PostForm.Get("token") != "" {
		v.Join.Problem = v.Say("room.open.token.wrong")
	}
	f.write(w, v, status)
}

// serveReconnecting serves a page that reloads when the room is available again. A reload
// cannot resubmit a presenter key, so the key form is shown again instead.
func (f *joinForms) serveReconnecting(v *roomRequest) {
	v.w.Header().Set("Retry-After", "3")
	if v.r.Method == http.MethodPost {
		f.serveKeyForm(v, http.StatusServiceUnavailable, "room.unavailable")
		return
	}

	rest := strings.TrimPrefix(v.r.URL.EscapedPath(), "/"+v.lang+"/")
	if len(rest) > site.MaxPathLength {
		f.errors.Serve(v.w, v.r, http.StatusNotFound)
		return
	}
	page := &joinData{View: f.layout.View(v.lang, rest)}
	page.Join = &joinView{
		Title:   page.Say("room.unavailable.title", "code", v.code.Shown()),
		About:   page.Say("room.unavailable.retry"),
		Waiting: true,
	}
	f.write(v.w, page, http.StatusServiceUnavailable)
}

func (f *joinForms) write(w http.ResponseWriter, v *joinData, status int) {
	v.Title = v.Join.Title + " · Lockstep"
	v.Main = "room"
	joinTemplate.ServeUncached(w, v, status)
}

// sayProblem translates the error message of a form. It returns "" if key is empty.
func sayProblem(v *joinData, key string, args ...string) string {
	if key == "" {
		return ""
	}
	return v.Say(key, args...)
}

// truncateInput shortens user input for display in a form.
func truncateInput(typed string) string { return strings.ToValidUTF8(truncate.Bytes(typed, 40), "") }
