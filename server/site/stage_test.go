package site

import (
	"html"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"lockstep/sim/causality"
	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/sim/world"
	"lockstep/web/playground/runtree"
	"lockstep/web/text/phrase"
	"lockstep/web/text/verdict"
	"lockstep/web/text/words"
)

// stagePaths covers a scenario without violations and one with them.
var stagePaths = []string{"/en/play/redlock", "/ms/play/redlock", "/zh/play/redlock", "/en/play/S1.D", "/zh/play/S1.D"}

// Without JavaScript, the stage shows the verdict, the first frame with its events and code,
// and a link to the run's page.
func TestStageWithoutJavaScript(t *testing.T) {
	s, _ := newSite(t)
	for _, lang := range phrase.Languages {
		link := (&run.Run{Scenario: "S1.D"}).Link()
		played, err := s.config.Runs.Trace(t.Context(), link)
		if err != nil {
			t.Fatal(err)
		}
		body := get(s, "/"+lang+"/play/S1.D?view=full").Body.String()
		list := parseHTML(t, body)
		figure, ok := find(list, "figure", "id", "stage")
		if !ok || figure.attr["data-run"] != s.currentLink(link) || figure.attr["data-scenario"] != "S1.D" || figure.attr["data-lang"] != lang || figure.attr["data-seed"] != "0" {
			t.Errorf("%s: the figure is %v", lang, figure.attr)
		}
		j := verdict.Judge(s.config.Phrases[lang], causality.Pointers(played.Events))
		section, _ := find(list, "section", "data-part", "verdict")
		headline, _ := find(list, "strong", "data-part", "verdict-headline")
		if section.attr["data-outcome"] != trace.VerdictBroken || headline.text != words.Unbroken(j.Headline) || j.Headline == "" {
			t.Errorf("%s: the verdict is %q, %q; want %q", lang, section.attr["data-outcome"], headline.text, words.Unbroken(j.Headline))
		}
		now, _ := find(list, "p", "data-part", "now")
		_, after, _ := strings.Cut(body, `<li aria-current="step">`)
		if i := strings.Index(after, html.EscapeString(now.text)); now.text == "" && i < 0 || i > 400 {
			t.Errorf("%s: the current step is not %q", lang, now.text)
		}
		if _, ok := find(list, "div", "data-source", "single.go"); !ok {
			t.Errorf("%s: the code that runs is not shown", lang)
		}
		for _, class := range []string{"scene scene-detailed scene-motion scene-wide scene-beside", "scene scene-detailed scene-motion", "scene spacetime"} {
			if _, ok := find(list, "svg", "class", class); !ok {
				t.Errorf("%s: there is no picture of class %q", lang, class)
			}
		}
		_, content, _ := strings.Cut(body, "<main")
		_, without, _ := strings.Cut(content, "<noscript>")
		if without, _, _ = strings.Cut(without, "</noscript>"); !strings.Contains(without, `href="../run/`+s.currentLink(link)+`"`) {
			t.Errorf("%s: noscript has no link to the run: %s", lang, without)
		}
	}
}

// currentLink adds the current engine and scenario versions to a link.
func (s *testSite) currentLink(link string) string {
	r, err := run.Parse(link)
	if err != nil {
		panic(err)
	}
	return s.config.Library.Link(r)
}

// The runs of figures, and their links to the stage, include the engine and scenario versions.
// An open page can outlive an upgrade, and must not continue its run on an engine that
// simulates it differently.
func TestFiguresNameEngineAndEdition(t *testing.T) {
	s, _ := newSite(t)
	for _, path := range []string{"/en/play/redlock", "/zh/lesson/first", brokenRun("en")} {
		figures := 0
		for _, e := range parseHTML(t, get(s, path).Body.String()) {
			link := e.attr["data-run"]
			if _, fragment, ok := strings.Cut(e.attr["href"], "#r="); ok {
				link, _, _ = strings.Cut(fragment, "&")
			}
			if link == "" {
				continue
			}
			figures++
			r, err := run.Parse(link)
			if err != nil || r.Engine != world.Version {
				t.Fatalf("%s: %v is of the engine %q, want %q: %v", path, e, r.Engine, world.Version, err)
			}
			if about, ok := s.config.Library.Get(r.Scenario); ok && r.Edition != about.Edition {
				t.Errorf("%s: %v is of the edition %x of %s, want %x", path, e, r.Edition, r.Scenario, about.Edition)
			}
		}
		if figures == 0 {
			t.Errorf("%s: there is no run", path)
		}
	}
}

// The event list ends with the step at the time shown.
func TestStageEventList(t *testing.T) {
	s, _ := newSite(t)
	v := newPageLayout(&s.config).View("en", "play/redlock")
	played, err := s.config.Runs.Trace(t.Context(), (&run.Run{Scenario: "redlock"}).Link())
	if err != nil {
		t.Fatal(err)
	}
	for _, row := range []struct{ steps, listed int }{{1, 1}, {runtree.ListedSteps, runtree.ListedSteps}, {runtree.ListedSteps + 3, runtree.ListedSteps}} {
		x := &stageView{view: &StageData{View: v}}
		steps := stepsOf(played.Events)
		x.listEvents(played.Events, steps[row.steps-1].End)
		last := x.Events[len(x.Events)-1]
		if len(x.Events) != row.listed || !last.Now || last.Seq != steps[row.steps-1].End-1 || (x.Earlier == "") != (row.steps == row.listed) {
			t.Errorf("of %d steps %d are listed, the last %+v, and %q", row.steps, len(x.Events), last, x.Earlier)
		}
		for _, e := range x.Events[:len(x.Events)-1] {
			if e.Now {
				t.Errorf("of %d steps, %d is also marked current", row.steps, e.Seq)
			}
		}
	}
}

// The page has every element that the player controls. Buttons have names and are disabled
// until the player loads.
func TestStageHasItsParts(t *testing.T) {
	s, _ := newSite(t)
	for _, path := range stagePaths {
		list := parseHTML(t, get(s, path).Body.String())
		for part := range strings.FieldsSeq(`stage stage-other verdict verdict-headline verdict-why verdict-promise verdict-change verdict-evidence verdict-go
			compare compare-name-this compare-name-that compare-verdict-this compare-verdict-that compare-changed compare-difference
			space events branches lanes scrubber clock speed now status hash seed
			menu menu-title menu-list amount amount-title amount-label amount-hint console console-title console-log
			share share-address share-copied name params params-problem keys`) {
			// SVG elements also have data-part, but the player skips them.
			isPart := func(e element) bool {
				return e.attr["data-part"] == part && !slices.Contains([]string{"g", "path", "desc"}, e.name)
			}
			if !slices.ContainsFunc(list, isPart) {
				t.Errorf("%s: there is no part %s outside a picture", path, part)
			}
		}
		does := make(map[string]bool)
		for i, e := range list {
			do := e.attr["data-do"]
			if do == "" {
				continue
			}
			does[do] = true
			if e.name != "button" || e.attr["type"] != "button" {
				t.Errorf("%s: the control for %s is a %s of type %q", path, do, e.name, e.attr["type"])
			}
			if _, disabled := e.attr["disabled"]; !disabled {
				t.Errorf("%s: %s is enabled before the player loads", path, do)
			}
			if _, hidden := e.attr["hidden"]; !hidden && accessibleName(list[i:]) == "" {
				t.Errorf("%s: the button that does %s has no name", path, do)
			}
		}
		for do := range strings.FieldsSeq("play restart back step next verdict tab event branch hands undo redo compare params seed share keys fold zoom-in zoom-out fit difference compare-end copy") {
			if !does[do] {
				t.Errorf("%s: no button does %s", path, do)
			}
		}
		for _, form := range []string{"amount", "console", "name", "params"} {
			if _, ok := find(list, "form", "data-form", form); !ok {
				t.Errorf("%s: there is no form %s", path, form)
			}
		}
	}
}

// The form's length limit equals the limit on branch names.
func TestBranchNameLimit(t *testing.T) {
	s, _ := newSite(t)
	name, ok := find(parseHTML(t, get(s, "/en/play/redlock").Body.String()), "input", "name", "name")
	if !ok || name.attr["maxlength"] != strconv.Itoa(runtree.MaxName) {
		t.Errorf("the form takes names of %q characters, and a branch those of %d", name.attr["maxlength"], runtree.MaxName)
	}
}

// accessibleName returns the name of list[0] for assistive technology.
func accessibleName(list []element) string {
	if name := list[0].attr["aria-label"]; name != "" || list[0].text != "" {
		return name + list[0].text
	}
	for _, e := range list[1:] {
		switch {
		case e.name == "button":
			return ""
		case e.text != "" && e.attr["aria-hidden"] == "":
			return e.text
		}
	}
	return ""
}

// IDs are unique across the page's pictures and dialogs, and every reference resolves.
func TestStageIDReferences(t *testing.T) {
	s, _ := newSite(t)
	for _, path := range stagePaths {
		list := parseHTML(t, get(s, path).Body.String())
		ids := make(map[string]int)
		for _, e := range list {
			if id := e.attr["id"]; id != "" {
				ids[id]++
			}
		}
		for id, n := range ids {
			if n > 1 {
				t.Errorf("%s: %d elements have the id %s", path, n, id)
			}
		}
		for _, e := range list {
			for _, name := range []string{"aria-labelledby", "aria-describedby", "aria-controls", "for", "popovertarget"} {
				for id := range strings.FieldsSeq(e.attr[name]) {
					if ids[id] == 0 {
						t.Errorf("%s: %s of %v refers to the missing #%s", path, name, e, id)
					}
				}
			}
			if fill, ok := strings.CutPrefix(e.attr["fill"], "url(#"); ok && ids[strings.TrimSuffix(fill, ")")] == 0 {
				t.Errorf("%s: the pattern %s is not there", path, fill)
			}
		}
	}
}

// unfilledPlaceholder matches a placeholder that appears in place of text.
var unfilledPlaceholder = regexp.MustCompile(`\{[a-z]+\}`)

func TestStageLacksNoPhrase(t *testing.T) {
	s, _ := newSite(t)
	for _, path := range append(slices.Clone(stagePaths), "/en/play", "/ms/play", "/zh/play") {
		for _, e := range parseHTML(t, get(s, path).Body.String()) {
			for _, text := range []string{e.text, e.attr["title"], e.attr["aria-label"], e.attr["value"]} {
				if unfilledPlaceholder.MatchString(text) {
					t.Errorf("%s: %v says %q", path, e, text)
				}
			}
		}
	}
}

// Language links keep the URL fragment, so they show the same run at the same time.
func TestStageKeepsTheFragment(t *testing.T) {
	s, _ := newSite(t)
	for path, want := range map[string]int{"/en/play/redlock": 3, "/en/play": 3, "/en/lesson/first": 0} {
		n := 0
		for _, e := range parseHTML(t, get(s, path).Body.String()) {
			if _, ok := e.attr["data-keep-fragment"]; ok && e.attr["hreflang"] != "" {
				n++
			}
		}
		if n != want {
			t.Errorf("%s: %d languages keep the fragment, want %d", path, n, want)
		}
	}
}
