package site

import (
	"cmp"
	"context"
	"html/template"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"lockstep/lessons"
	"lockstep/server/internal/course/grading"
	"lockstep/server/lesson"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/web/phrase"
)

// editorWorlds are the scenarios in the editor's menu. The first is the default.
var editorWorlds = []string{"first-lock", "holder-crash", "late-charge", "foreign-release", "one-node", "failover", "redlock", "paused-redlock", "clock-jump", "cluster-failover", semaphoreWorld}

// defaultHandler is the editor's initial program in a scenario that has traffic but names no
// program file.
const defaultHandler = "import { db } from \"lockstep\";\n\nexport async function handle(request) {\n  return (await db.get(request.key))?.value ?? null;\n}\n"

// editorView is the code page: a lesson's sample, an exercise or the learner's own program.
type editorView struct {
	Title    string
	Query    string // the query string that selects this page
	Draft    string // the name under which the browser saves the source
	Source   string
	Lesson   *lesson.Lesson // nil for the learner's own program
	Anchor   string         // the id of the block in the lesson
	Exercise *lesson.Exercise
	Worlds   []scenarioEntry
	Traffic  bool // the program is a request handler

	base run.Run // the run without the program
}

// Lede returns the key of the sentence under the title.
func (x *editorView) Lede() string {
	if x.Traffic {
		return "editor.handler.lede"
	}
	return "editor.lede"
}

// Checkable reports whether the page offers the lock check and a driver.
func (x *editorView) Checkable() bool { return x.Exercise == nil && !x.Traffic }

// Programs reports whether this server runs learners' programs.
func (v *view) Programs() bool { return v.library != nil && v.library.ProgramsEnabled() }

func (s *Site) handleEditor() error {
	t, err := parseTemplates("play.html", "challenge.html", "editor.html")
	if err != nil {
		return err
	}
	for _, lang := range phrase.Languages {
		s.mux.HandleFunc("GET /"+lang+"/code", func(w http.ResponseWriter, r *http.Request) { s.serveEditor(w, r, t) })
		s.mux.Handle("POST /"+lang+"/code", s.programHandler(s.submitProgram))
		s.mux.Handle("POST /"+lang+"/check", s.programHandler(s.checkProgram))
		s.mux.Handle("GET /"+lang+"/code/{$}", movedTo("../code"))
	}
	return nil
}

// findEditor returns the page that a query selects, or nil.
func (s *Site) findEditor(lang string, query url.Values) *editorView {
	if query.Has("library") {
		return libraryEditor(query.Get("library"))
	}
	exercise, sample := query.Get("exercise"), query.Get("sample")
	if exercise == "" && sample == "" {
		return s.ownEditor(lang, cmp.Or(query.Get("world"), editorWorlds[0]))
	}
	for _, l := range s.config.Course.Lessons(lang) {
		for _, b := range l.Blocks {
			x := editorView{Lesson: l, Anchor: b.ID}
			if e, ok := b.Part.(*lesson.Exercise); ok && e.Name() == exercise {
				x.Title, x.Query, x.Source, x.base, x.Exercise = e.Title, "exercise="+exercise, e.Starter, e.Checks[0].Run, e
			} else if c, ok := b.Part.(*lesson.Code); ok && c.Program != nil && c.Program.File == sample {
				x.Title, x.Query, x.Source, x.base = c.Title, "sample="+url.QueryEscape(sample), c.Program.Source, c.Program.Run
			} else {
				continue
			}
			x.Draft, x.Traffic = x.Query, s.config.Library.HasTraffic(&x.base)
			return &x
		}
	}
	return nil
}

// ownEditor returns the page for the learner's own program, or nil if the given scenario is
// unknown. All lock scenarios share one draft.
func (s *Site) ownEditor(lang, world string) *editorView {
	definition, ok := s.config.Library.Get(world)
	if !ok {
		return nil
	}
	say := s.config.Phrases[lang].Say
	x := &editorView{Title: say("editor.title"), Query: "world=" + url.QueryEscape(world), Draft: "own", Source: lessons.DefaultProgram, base: run.Run{Scenario: world}}
	for _, id := range editorWorlds {
		x.Worlds = append(x.Worlds, scenarioEntry{ID: id, Title: say("editor.world." + id)})
	}
	for _, other := range s.config.Library.All() {
		if _, ok := other.Tree().Get("traffic"); ok && len(other.ProgramFiles()) > 0 {
			x.Worlds = append(x.Worlds, scenarioEntry{ID: other.ID, Title: say("editor.world.traffic", "title", other.Title(lang))})
		}
	}
	if x.Traffic = s.config.Library.HasTraffic(&x.base); x.Traffic {
		x.Title, x.Draft, x.Source = say("editor.handler.title"), x.Query, defaultHandler
		if files := definition.ProgramFiles(); len(files) > 0 {
			x.Source = files[0].Source
		}
	}
	if !slices.ContainsFunc(x.Worlds, func(w scenarioEntry) bool { return w.ID == world }) {
		x.Worlds = append(x.Worlds, scenarioEntry{ID: world, Title: definition.Title(lang)})
	}
	return x
}

func (s *Site) serveEditor(w http.ResponseWriter, r *http.Request, t *template.Template) {
	lang := langOf(r)
	if !s.config.Library.ProgramsEnabled() {
		v := s.layout.view(lang, "code")
		v.Main, v.Title = "code", v.Say("editor.title")+" · Lockstep"
		serveUncached(w, t, v, http.StatusNotFound)
		return
	}
	x := s.findEditor(lang, r.URL.Query())
	if x == nil {
		s.errors.serve(w, r, http.StatusNotFound)
		return
	}
	p, err := s.cache.get(r.Context(), lang+"/code?"+x.Query, func() (*page, error) {
		return s.renderEditor(r.Context(), t, lang, x)
	})
	if err == nil {
		p.serve(w, r)
	} else if r.Context().Err() == nil {
		s.errors.serveFailure(w, r, "site: cannot render the editor", "page", x.Query, "err", err)
	}
}

func (s *Site) renderEditor(ctx context.Context, t *template.Template, lang string, x *editorView) (*page, error) {
	definition, err := s.config.Library.Resolve(&x.base)
	if err != nil {
		return nil, err
	}
	first, err := grading.Play(newPlayer(ctx, s.config.Library, s.config.Runs), grading.WithProgram(x.base, x.Source))
	if err != nil {
		return nil, err
	}
	if first.Events == nil {
		first.Run = x.base // show the scenario's own run; the page says that it is not the program's
	}
	v, err := s.stage.build(ctx, lang, stageSpec{scenario: definition, run: first.Run, simple: true}, "code")
	if err != nil {
		return nil, err
	}
	v.Editor, v.Main = x, "code"
	v.Title, v.Description = x.Title+" · Lockstep", v.Say(x.Lede())
	v.Canonical = lang + "/code?" + x.Query
	for i := range v.Languages {
		v.Languages[i].Address += "?" + x.Query
	}
	v.Stage.dropBuiltinLock()
	return renderPage(t, v)
}

// dropBuiltinLock removes the text and fields that describe or configure the scenario's own
// lock or program file, which the editor's program replaces.
func (x *stageView) dropBuiltinLock() {
	x.Summary, x.Sources, x.Editable = "", "", false
	for i := range x.Fieldsets {
		set := &x.Fieldsets[i]
		set.Fields = slices.DeleteFunc(set.Fields, func(f field) bool {
			return strings.Contains("."+f.Name, ".lock.") || f.Name == scenario.ProgramFileParam
		})
	}
	x.Fieldsets = slices.DeleteFunc(x.Fieldsets, func(set fieldset) bool { return len(set.Fields) == 0 })
}
