package site

import (
	"strconv"
	"strings"

	"lockstep/server/internal/tutor/model"
	"lockstep/server/lesson"
	"lockstep/sim/scenario"
	"lockstep/web/phrase"
)

// view is the data for layout.html and the page template within it.
type view struct {
	Lang         string
	Title        string
	WatchVersion string
	Description  string
	Root         string        // relative URL of the server's root
	Canonical    string        // the page's path from the server's root; empty for an error page
	Languages    []translation // the same page in each language
	Translations []translation // the languages in which the content is translated
	Main         string        // id of the main element
	Course       []lessonEntry
	Viewer       *viewerData // nil if the page does not load the player

	Lesson       *lesson.Lesson
	Untranslated bool   // the lesson is shown in another language
	Status       int    // HTTP status of an error page
	Detail       string // the error's cause, if known
	Matrix       *matrixView
	Run          *runView
	Libraries    *librariesView
	Playground   *playgroundView
	Glossary     *glossaryView
	Stage        *stageView
	Editor       *editorView
	Progress     *progressView
	Record       coursePart // the part that a completion record covers
	Score        *scoreView // set in the last lesson of a part
	Room         *roomView  // set on the pages of a room
	Join         *joinView
	Class        *classView
	Classes      bool // this server has classes
	HasRooms     bool // this server has rooms

	Home            *homeSceneView
	Model           *model.Tutor // nil if no language model is configured
	PublicURL       string       // the server's root without a trailing slash, if known
	HasCheatSheet   bool
	EmbedRestricted bool // not every site may frame this server's pages

	phrases       phrase.Catalog
	assets        Assets
	library       *scenario.Library
	scenarioCount int // number of scenarios in the playground
}

// translation links to the page in one language.
type translation struct {
	Lang, Name, Short string
	Address           string // relative to the page
	Current           bool
}

// lessonEntry is an item in the list of lessons.
type lessonEntry struct {
	Slug, Title, Summary string
	Part, PartTitle      string
	Number               string
	Minutes              int
	Lang                 string // the lesson's language, if it differs from the page's
	Here                 bool
	Custom               bool // not built in
}

// viewerData is embedded in a page for the WebAssembly player.
type viewerData struct {
	Phrases string // see phrase.Catalog.Lines
}

// Say returns the phrase for key in the page's language.
func (v *view) Say(key string, args ...string) string { return v.phrases.Say(key, args...) }

// Asset returns the relative URL of an asset.
func (v *view) Asset(name string) string {
	return v.Root + strings.TrimPrefix(v.assets.Path(name), "/")
}

func (s *Site) lessonView(lang string, l *lesson.Lesson) *view {
	v := s.layout.view(lang, "lesson/"+l.Slug)
	v.Title = l.Title + " · Lockstep"
	v.Description = l.Summary
	v.Canonical = l.Lang + "/lesson/" + l.Slug
	v.Translations = v.translationsOf(l)
	v.Main, v.Course = "lesson", s.lessonEntries(lang, l.Slug)
	v.Lesson, v.Untranslated = l, l.TextLang != lang
	v.Score = s.scoreAfter(lang, l)
	if len(l.Blocks) > 0 {
		// The player uses the lesson's language, which may differ from the page's.
		v.Viewer = s.layout.viewerIn(l.Lang)
	}
	return v
}

// translationsOf returns the page's language links for which l has a translation.
func (v *view) translationsOf(l *lesson.Lesson) (list []translation) {
	for _, t := range v.Languages {
		for _, have := range l.Translations {
			if have.Lang == t.Lang {
				list = append(list, t)
			}
		}
	}
	return list
}

func (s *Site) lessonEntries(lang, currentSlug string) []lessonEntry {
	var list []lessonEntry
	for i, l := range s.config.Course.Lessons(lang) {
		e := lessonEntry{Slug: l.Slug, Title: l.Title, Summary: l.Summary, Number: strconv.Itoa(i + 1), Minutes: l.Minutes(), Here: l.Slug == currentSlug, Custom: l.Custom}
		e.Part, e.PartTitle = l.Part, s.partTitle(lang, l)
		if l.TextLang != lang {
			e.Lang = l.TextLang
		}
		list = append(list, e)
	}
	return list
}
