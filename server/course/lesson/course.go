package lesson

import (
	"cmp"
	"html/template"
	"io/fs"
	"maps"
	"math"
	"path"
	"slices"
	"time"

	"lockstep/server/course/deck"
	"lockstep/server/course/glossary"
	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/web/text/phrase"
)

// Options configures loading and rendering.
type Options struct {
	// Phrases holds the interface text, by language.
	Phrases map[string]phrase.Catalog
	// Source returns a source file of the lock algorithms; see lock.Source.
	Source func(name string) (string, bool)
	// Play simulates a run to its end; see [Playing]. The caller may keep the events.
	Play func(r *run.Run) ([]trace.Event, error)
	// Link encodes a run for use in a page. A page can outlive its server, so the link should
	// pin the engine version and scenario edition, as scenario.Library.Link does. The default
	// is [run.Run.Link], which pins neither.
	Link func(r *run.Run) string
	// Glossary holds the terms to link at their first use. It may be nil.
	Glossary *glossary.Glossary
	// Still draws a scene's first frame. The default draws the same picture as the player.
	Still func(s *Scene, events []trace.Event, c phrase.Catalog) Frame
	// NoPrograms hides exercises and the Run and Edit buttons of samples.
	NoPrograms bool
	// BuiltIn is the built-in course, if the tree adds a user's files to it. A file that
	// cannot be loaded falls back to the file of the same name in BuiltIn.
	BuiltIn fs.FS
	// Include names a file to load even if it would be skipped, such as a README or a draft.
	Include string
	// Defer postpones work on built-in lessons. If it is nil, Load simulates every run.
	Defer *Deferral
}

// Deferral says which runs of built-in lessons wait for [Lesson.Played], and how they are
// simulated then.
type Deferral struct {
	// Slow selects the runs. If it is nil, all of them wait, and Load reads only the front
	// matter of a built-in lesson. It then cannot report that another file has broken the lesson.
	Slow func(r *run.Run) bool
	// Verify, with a nil Slow, makes Load parse the built-in lessons and report their errors.
	// Their runs, figures and highlighting still wait.
	Verify bool

	NewPlayer func() (play func(*run.Run) ([]trace.Event, error), done func())
}

// Unordered is the Order of a lesson whose front matter has none. Such lessons follow the
// ordered ones.
const Unordered = math.MaxInt32

// Lesson is one lesson in one language.
//
// Without [Options.Defer], Load fills in every field. With it, a built-in lesson may have only its
// front matter until [Course.Lesson] or [Course.Lessons] returns it, and may lack whatever needs a
// simulation until [Lesson.Played].
type Lesson struct {
	Slug    string
	Lang    string // the site language that this version belongs to
	Title   string
	Lede    string
	Summary string
	Order   int
	Source  string // in a translation, the Digest of the English file it was translated from
	Digest  string // digest of the file's content

	Part     string // id of its part of the course, the same in every language
	PartName string // the front matter's part, which a translation may translate; can be empty

	LiveDemos []string // the live demos that a room offers after the last scene, in every language
	LiveDemo  string   // the last of them, or ""

	IsRounds bool // the playground plays its challenges in a row, and the course does not list it

	Talk *deck.Talk // nil unless the file is a talk, which the course does not list either

	Sections []Section // only if IsRounds is set

	File    string // path within the lessons folder
	Edition string // digest of the outline; saved scene positions are valid while it is unchanged

	// Body is the content of <main class="lesson">: the title, lede, text and figures.
	Body         template.HTML
	Headings     []Heading
	Scenes       []*Scene
	Blocks       []Block       // in order
	Terms        []string      // ids of the linked glossary terms, in order of first use
	Links        []Link        // in file order, excluding glossary links
	Translations []Translation // every language of this lesson, including this one

	Illustrated bool // it has a scene outside "Going deeper" sections

	Slides Slides

	// Duration is the estimated time for the lesson, excluding "Going deeper" sections.
	Duration time.Duration

	TextLang string   // language tag of the text; differs from Lang if the site lacks that language
	Custom   bool     // the lesson is not in Options.BuiltIn
	Omitted  []string // front matter keys and heading ids that were left to their defaults

	author          string  // from the front matter, or else from a translation's
	weight          float64 // position among the unordered lessons of its folder
	fullFrontMatter bool    // the front matter has title, lede, summary and order
	warnings        []Warning
	generatedIDs    map[string]bool // heading ids derived from the text

	deferred *deferredLesson // nil if every run has been simulated
	parse    func()          // parses the text on its first call; nil if Load has done so

	sourceAt string         // file and line of the front matter's source key
	folds    []outlineEntry // the opening and closing markers of "Going deeper" sections
}

// Heading is an entry of a lesson's table of contents.
type Heading struct {
	ID    string
	Text  string
	Level int // 2 to 6
	Line  int // line in the file
}

// Translation names a lesson in another language.
type Translation struct{ Lang, Title string }

// Course holds every lesson in every language.
type Course struct {
	slugs   []string // in order
	lessons map[string]map[string]*Lesson
	failed  map[string]bool // files that failed to load
	rounds  string          // see [Course.Rounds]

	listings map[string][]Listing // by language

	skipped  map[string]string // why each file or folder was skipped
	images   map[string]image
	warnings []Warning
}

// index sorts the lessons, groups them into parts, and shares what translations have in common.
func (c *Course) index() {
	c.slugs = slices.Sorted(maps.Keys(c.lessons))
	for _, slug := range c.slugs {
		c.linkTranslations(slug)
	}

	slices.SortFunc(c.slugs, c.compareOrder)
	c.groupByPart()
	c.list()
}

// linkTranslations gives each version of a lesson the list of all versions, and the original's demos.
func (c *Course) linkTranslations(slug string) {
	versions := c.lessons[slug]
	var translations []Translation
	for _, lang := range phrase.Languages {
		if l := versions[lang]; l != nil {
			translations = append(translations, Translation{lang, l.Title})
		}
	}

	for _, l := range versions {
		l.Translations = translations
		l.inheritLiveDemos(c.original(slug))
	}
}

// inheritLiveDemos copies the live demos of another version, unless l is a talk, whose demos come
// from its text.
func (l *Lesson) inheritLiveDemos(from *Lesson) {
	if l.Talk == nil {
		l.LiveDemo = from.LiveDemo
		l.LiveDemos = from.LiveDemos
	}
}

// compareOrder compares the lessons with slugs a and b by their Order. If neither has one, it
// compares their folders, then their weights, and then their names.
func (c *Course) compareOrder(a, b string) int {
	x, y := c.original(a), c.original(b)
	if x.Order != Unordered || y.Order != Unordered {
		return cmp.Or(cmp.Compare(x.Order, y.Order), cmp.Compare(a, b))
	}
	return cmp.Or(
		cmp.Compare(naturalKey(path.Dir(x.File)), naturalKey(path.Dir(y.File))),
		cmp.Compare(x.weight, y.weight),
		cmp.Compare(naturalKey(a), naturalKey(b)),
		cmp.Compare(a, b),
	)
}

// original returns the version of a lesson that is shown when a translation is missing.
func (c *Course) original(slug string) (l *Lesson) {
	for _, lang := range phrase.Languages {
		l = cmp.Or(l, c.lessons[slug][lang])
	}
	return l
}

// Lesson returns a lesson in lang, falling back to the first of phrase.Languages in which it
// exists. The result's Lang is the language found. A deferred lesson is parsed on its first lookup.
func (c *Course) Lesson(lang, slug string) (*Lesson, bool) {
	l := c.version(lang, slug)
	if l == nil {
		return nil, false
	}
	if l.parse != nil {
		l.parse()
	}
	return l, true
}

// Challenge returns the challenge with the given id.
func (l *Lesson) Challenge(id string) (*Challenge, bool) {
	for _, b := range l.Blocks {
		if x, ok := b.Part.(*Challenge); ok && x.ID == id {
			return x, true
		}
	}
	return nil, false
}

// isUnnumbered reports whether l is outside the sequence of lessons.
func (l *Lesson) isUnnumbered() bool {
	isPresented := l.IsRounds || l.Talk != nil
	return isPresented || l.IsReference() || l.Slug == OverviewSlug
}
