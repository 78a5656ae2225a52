package site

import (
	"context"
	"errors"
	"html/template"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"lockstep/server/internal/checking/jobqueue"
	"lockstep/server/internal/classroom/classes"
	"lockstep/server/internal/classroom/gradebook"
	"lockstep/server/internal/redisconn"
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
	Taught   []classes.Class // the classes whose instructor keys this browser holds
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

// classPages serves the pages and the API of classes.
type classPages struct {
	*Site
	classes  *classes.Service
	template *template.Template
	gate     *rooms.TokenGate
}

func (s *Site) handleClasses() error {
	if s.config.Classes == nil {
		return nil
	}
	t, err := parseTemplates("class.html", "class-table.html")
	if err != nil {
		return err
	}
	p := &classPages{Site: s, classes: s.config.Classes, template: t, gate: s.config.TokenGate}
	if p.gate == nil {
		p.gate = rooms.NewTokenGate(s.config.Token, nil)
	}
	s.mux.HandleFunc("GET /c/{code}", p.redirectShortLink)
	for _, lang := range phrase.Languages {
		at := "/" + lang + "/class"
		s.mux.HandleFunc("GET "+at, p.serveIndex)
		s.mux.Handle("GET "+at+"/{$}", movedTo("../class"))
		s.mux.HandleFunc("POST "+at, p.form(p.create))
		s.mux.HandleFunc("GET "+at+"/{code}", p.serveInvitation)
		s.mux.HandleFunc("GET "+at+"/{code}/table", p.managed(p.serveTable))
		s.mux.HandleFunc("POST "+at+"/{code}/table", p.form(p.managed(p.manage)))
		s.mux.HandleFunc("GET "+at+"/{code}/results.csv", p.managed(p.serveCSV))
		s.mux.Handle("POST /"+lang+"/classwork/{action}", p.api(p.answerLearner))
		if s.config.Rooms != nil {
			p.handleRoomTasks(lang)
		}
	}
	return nil
}

// outline returns the course's questions and tasks. It can grade answers only for the
// lessons in answered, because finding a prediction's correct answer may take seconds.
func (s *Site) outline(lang string, answered ...string) *gradebook.Outline {
	lessons := s.config.Course.Lessons(lang)
	for i, l := range lessons {
		if slices.Contains(answered, l.Slug) {
			lessons[i] = played(s.config.Log, l)
		}
	}
	return gradebook.NewOutline(lessons).AddDemos(s.config.Phrases[lang])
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
	v.Main, v.Class, v.Title = "class", c, v.Say("site.class.title")+" · Lockstep"
	if c.Class.Title != "" {
		v.Title = c.Class.Title + " · " + v.Title
	}
	c.Token, c.InMemory = p.config.Token != "", p.config.InMemory
	if c.Page == "index" {
		c.Taught = p.taught(r)
	}
	serveUncached(w, p.template, v, status)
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
	} else if p.config.Rooms != nil {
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
		status, _, problem := p.explain(r, err)
		p.show(w, r, status, &classView{Page: "index", Failed: "find", Problem: problem, Typed: truncateInput(typed)})
	}
	return class, err == nil
}

var refusalStatus = map[classes.Refusal]int{
	classes.BadKey: http.StatusForbidden, wrongToken: http.StatusForbidden,
	classes.NoClass: http.StatusNotFound, classes.NoRow: http.StatusGone,
	classes.NameTaken: http.StatusConflict, classes.ClassFull: http.StatusConflict, classes.ServerFull: http.StatusConflict,
	noPrograms: http.StatusConflict, taskOver: http.StatusConflict, classes.TooLarge: http.StatusRequestEntityTooLarge, classes.TooOften: http.StatusTooManyRequests,
}

// Errors that the site defines in addition to those of package classes.
const (
	badRequest     classes.Refusal = "request"
	wrongToken     classes.Refusal = "token"
	taskOver       classes.Refusal = "task-over"
	noOffer        classes.Refusal = "offer"
	noCookie       classes.Refusal = "cookie"
	sampleSolution classes.Refusal = "sample"
	noPrograms     classes.Refusal = "no-programs"
	unavailable    classes.Refusal = "unavailable"
)

// explain returns the HTTP status, error code and message for an error.
func (p *classPages) explain(r *http.Request, err error) (status int, code classes.Refusal, message string) {
	switch refusal, refused := errors.AsType[classes.Refusal](err); {
	case errors.Is(err, jobqueue.ErrFull), errors.Is(err, context.DeadlineExceeded) && r.Context().Err() == nil:
		status, code = http.StatusServiceUnavailable, unavailable
	case !refused:
		status, code = http.StatusServiceUnavailable, unavailable
		if r.Context().Err() == nil && !errors.Is(err, redisconn.ErrUnavailable) {
			p.config.Log.Error("site: class request failed", "err", err)
		}
	case refusalStatus[refusal] != 0:
		status, code = refusalStatus[refusal], refusal
	default:
		status, code = http.StatusBadRequest, refusal
	}
	limit := classLimits[string(code)]
	if code == classes.ClassFull {
		limit = classLimits["learners"]
	}
	return status, code, p.config.Phrases[langOf(r)].Say("site.class.error."+string(code), "n", limit)
}
