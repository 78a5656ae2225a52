package classpages

import (
	"net/http"
	"net/url"
	"strconv"
	"strings"

	"lockstep/server/classroom/classes"
	"lockstep/server/classroom/room"
	"lockstep/server/classroom/roomserver"
	"lockstep/server/connections/fairqueue"
	"lockstep/server/site"
	"lockstep/web/text/phrase"
)

// maxClassForm bounds the forms of class pages, in bytes.
const maxClassForm = 8 << 10

// classView is a page about classes. Page selects its template in web/templates/class.
type classView struct {
	Page    string // "index", "join", "key" or "table"
	Problem string // the error message for the form that failed
	Failed  string // the form that failed: "find", "create" or "list"
	Typed   string // the text submitted in that form

	Class      classes.Class
	Taught     []*classes.Managed // the classes that this browser may manage
	All        []*classes.Managed // every class, once the host has entered their key
	ListsAll   bool
	Table      *classTable
	Token      bool // creating a class needs the instructor token
	Excluded   bool // this browser cannot create a class
	ByTicket   bool // this browser manages the class without its key
	HoldsKeys  bool // this browser can sign out
	HasHostKey bool // the host can replace a lost link
}

// Limit returns the named limit, for display on the class pages.
func (*classView) Limit(name string) string {
	return classLimits[name]
}

var classLimits = map[string]string{
	"learners": strconv.Itoa(classes.MaxLearners),
	"title":    strconv.Itoa(classes.MaxTitle),
	"nickname": strconv.Itoa(classes.MaxNickname),
	"days":     strconv.Itoa(int(classes.Retention.Hours() / 24)),
}

// Expiry returns the date on which the class is deleted.
func (c *classView) Expiry() string { return c.Class.Expires.UTC().Format("2006-01-02") }

// classPages serves the pages on which an instructor creates and manages a class, and the page
// on which a learner joins it.
type classPages struct {
	classes   *classes.Service
	gate      *instructorGate
	hostKey   *roomserver.TokenGate // nil if the host has set none
	hasRooms  bool
	outliner  *outliner
	content   *roomContent
	responder *classResponder
	phrases   map[string]phrase.Catalog
	layout    *site.PageLayout
	errors    *site.ErrorPages
}

// classData is the data for the pages of classes.
type classData struct {
	*site.View
	Class *classView
}

var classTemplate = site.NewPageTemplate[*classData]("class.html", "class/*.html", "sign-out-link.html")

func (p *classPages) register(mux *http.ServeMux) {
	mux.HandleFunc("GET /c/{code}", p.redirectShortLink)
	for _, lang := range phrase.Languages {
		at := "/" + lang + "/class"
		mux.HandleFunc("GET "+at, p.serveIndex)
		mux.HandleFunc("POST "+at, p.form(p.serveIndexForm))
		mux.HandleFunc("GET "+at+"/{code}", p.serveInvitation)
		mux.HandleFunc("GET "+at+"/{code}/table", p.managed(p.serveTable))
		mux.HandleFunc("POST "+at+"/{code}/table", p.form(p.withHostKey(p.managed(p.manage))))
		mux.HandleFunc("GET "+at+"/{code}/results.csv", p.managed(p.serveCSV))
	}
}

// form is middleware that accepts only small, well-formed forms.
func (p *classPages) form(next http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		r.Body = http.MaxBytesReader(w, r.Body, maxClassForm)
		if err := r.ParseForm(); err != nil {
			p.errors.Serve(w, r, http.StatusBadRequest)
			return
		}
		next(w, r)
	}
}

// show writes a class page, which other sites cannot frame.
func (p *classPages) show(w http.ResponseWriter, r *http.Request, status int, content *classView) {
	lang := site.LangOf(r)
	path := strings.TrimPrefix(r.URL.EscapedPath(), "/"+lang+"/")
	if len(path) > site.MaxPathLength {
		p.errors.Serve(w, r, http.StatusNotFound)
		return
	}

	v := p.layout.View(lang, path)
	v.Main = "class"
	v.LoadsProgress = true
	v.ChecksProxy = true
	v.EndsAtSignOut = true
	v.Title = v.Say("site.class.title") + " · Lockstep"
	if content.Class.Title != "" {
		v.Title = content.Class.Title + " · " + v.Title
	}

	content.Token = p.gate.asksToken(r)
	content.Excluded = p.gate.excludes(r)
	content.ByTicket = p.gate.managesAll(p.classes, r)
	content.HoldsKeys = holdsKeys(r)
	content.HasHostKey = p.hostKey != nil
	if content.Page == "index" {
		content.Taught = p.gate.taughtClasses(p.classes, r)
	}
	classTemplate.ServeUncached(w, &classData{View: v, Class: content}, status)
}

func (p *classPages) redirectShortLink(w http.ResponseWriter, r *http.Request) {
	to := "../" + site.PreferredLang(r) + "/class"
	if code, err := room.ParseCode(r.PathValue("code")); err == nil {
		to += "/" + string(code)
	}
	w.Header().Set("Vary", "Accept-Language")
	site.Redirect(w, r, to, http.StatusFound)
}

// serveIndex shows the forms to find and to create a class, or follows the code that was submitted.
func (p *classPages) serveIndex(w http.ResponseWriter, r *http.Request) {
	typed := r.FormValue("code")
	switch {
	case typed == "":
		p.show(w, r, http.StatusOK, &classView{Page: "index"})
	case p.hasRooms:
		// The form for joining a room accepts the codes of both rooms and classes.
		site.SeeOther(w, "room?code="+url.QueryEscape(truncateInput(typed)))
	default:
		if class, ok := p.find(w, r, typed); ok {
			site.SeeOther(w, "class/"+string(class.Code))
		}
	}
}

func (p *classPages) serveIndexForm(w http.ResponseWriter, r *http.Request) {
	if r.PostForm.Get("do") == "list" {
		p.listAll(w, r)
	} else {
		p.create(w, r)
	}
}

func (p *classPages) serveInvitation(w http.ResponseWriter, r *http.Request) {
	if class, ok := p.find(w, r, r.PathValue("code")); ok {
		p.show(w, r, http.StatusOK, &classView{Page: "join", Class: class})
	}
}

// find returns the class with the typed code. If that fails, it responds with the code form
// and an error message, and reports false.
func (p *classPages) find(w http.ResponseWriter, r *http.Request, typed string) (classes.Class, bool) {
	class, err := p.classes.Find(r.Context(), fairqueue.ClientID(r.RemoteAddr), typed)
	if err != nil {
		status, _, problem := p.responder.explain(r, err)
		p.show(w, r, status, &classView{Page: "index", Failed: "find", Problem: problem, Typed: truncateInput(typed)})
	}
	return class, err == nil
}
