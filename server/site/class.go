package site

import (
	"net/http"
	"net/url"
	"strconv"
	"strings"

	"lockstep/server/internal/classroom/classes"
	"lockstep/server/room"
	"lockstep/server/rooms"
	"lockstep/server/turns"
	"lockstep/web/phrase"
)

// maxClassForm bounds the forms of class pages, in bytes.
const maxClassForm = 8 << 10

// classView is a page about classes. Page selects its part of class.html.
type classView struct {
	Page    string // "index", "join", "key" or "table"
	Problem string // the error message for the form that failed
	Failed  string // the form that failed: "find" or "create"
	Typed   string // the text submitted in that form

	Class    classes.Class
	Taught   []*classes.Managed // the classes whose instructor keys this browser holds
	Table    *classTable
	Token    bool // creating a class needs the instructor token
	InMemory bool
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
	classes    *classes.Service
	gate       *rooms.TokenGate
	needsToken bool // creating a class needs the instructor token
	inMemory   bool // classes are lost when the server stops
	hasRooms   bool
	outliner   *outliner
	votes      *voteGrader
	responder  *classResponder
	phrases    map[string]phrase.Catalog
	csrf       *http.CrossOriginProtection
	layout     *pageLayout
	errors     *errorPages
}

// classData is the data for the pages of classes.
type classData struct {
	*view
	Class *classView
}

var classTemplate = newPageTemplate[*classData]("class.html", "class-table.html")

func (p *classPages) register(mux *http.ServeMux) {
	mux.HandleFunc("GET /c/{code}", p.redirectShortLink)
	for _, lang := range phrase.Languages {
		at := "/" + lang + "/class"
		mux.HandleFunc("GET "+at, p.serveIndex)
		mux.Handle("GET "+at+"/{$}", movedTo("../class"))
		mux.HandleFunc("POST "+at, p.form(p.create))
		mux.HandleFunc("GET "+at+"/{code}", p.serveInvitation)
		mux.HandleFunc("GET "+at+"/{code}/table", p.managed(p.serveTable))
		mux.HandleFunc("POST "+at+"/{code}/table", p.form(p.managed(p.manage)))
		mux.HandleFunc("GET "+at+"/{code}/results.csv", p.managed(p.serveCSV))
	}
}

// form is middleware that accepts only small forms submitted from this site's pages.
func (p *classPages) form(next http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		r.Body = http.MaxBytesReader(w, r.Body, maxClassForm)
		switch {
		case p.csrf.Check(r) != nil:
			p.errors.serve(w, r, http.StatusForbidden)
		case r.ParseForm() != nil:
			p.errors.serve(w, r, http.StatusBadRequest)
		default:
			next(w, r)
		}
	}
}

// show writes a class page, which other sites cannot frame.
func (p *classPages) show(w http.ResponseWriter, r *http.Request, status int, c *classView) {
	lang := langOf(r)
	rest := strings.TrimPrefix(r.URL.EscapedPath(), "/"+lang+"/")
	if len(rest) > maxPathLength {
		p.errors.serve(w, r, http.StatusNotFound)
		return
	}
	v := p.layout.view(lang, rest)
	v.LoadsProgress, v.ChecksProxy, v.WarnsUnsaved = true, true, p.layout.losesData
	v.Main, v.Title = "class", v.Say("site.class.title")+" · Lockstep"
	if c.Class.Title != "" {
		v.Title = c.Class.Title + " · " + v.Title
	}
	c.Token, c.InMemory = p.needsToken, p.inMemory
	if c.Page == "index" {
		c.Taught = taughtClasses(p.classes, r)
	}
	classTemplate.serveUncached(w, &classData{v, c}, status)
}

func (p *classPages) redirectShortLink(w http.ResponseWriter, r *http.Request) {
	to := "../" + preferredLang(r) + "/class"
	if code, err := room.ParseCode(r.PathValue("code")); err == nil {
		to += "/" + string(code)
	}
	w.Header().Set("Vary", "Accept-Language")
	redirect(w, r, to, http.StatusFound)
}

func (p *classPages) serveIndex(w http.ResponseWriter, r *http.Request) {
	if typed := r.FormValue("code"); typed == "" {
		p.show(w, r, http.StatusOK, &classView{Page: "index"})
	} else if p.hasRooms {
		seeOther(w, "room?code="+url.QueryEscape(truncateInput(typed))) // that form accepts both kinds of code
	} else if class, ok := p.find(w, r, typed); ok {
		seeOther(w, "class/"+string(class.Code))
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
	class, err := p.classes.Find(r.Context(), turns.ClientID(r.RemoteAddr), typed)
	if err != nil {
		status, _, problem := p.responder.explain(r, err)
		p.show(w, r, status, &classView{Page: "index", Failed: "find", Problem: problem, Typed: truncateInput(typed)})
	}
	return class, err == nil
}
