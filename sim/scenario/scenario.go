package scenario

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"

	"lockstep/sim/invisible"
	"lockstep/sim/strictyaml"
	"lockstep/sim/world"
)

// Scenario is a parsed and validated scenario file.
type Scenario struct {
	ID     string
	Expect *Expect // nil if the file has no expect section

	// Edition is a hash of everything in the file that can affect a run. It is never 0, and it
	// ignores the title, summary and expectation.
	Edition uint32

	title, summary localizedText
	tree           strictyaml.Value
	config         world.Config // compiled without parameters
	archived       bool         // restored from a snapshot, which must play as it always did
	programFiles   []ProgramFile
}

// scenarioID matches valid scenario ids, which appear in links and URLs.
var scenarioID = regexp.MustCompile(`^[A-Za-z0-9][A-Za-z0-9.+_-]{0,63}$`)

// ReadFile reads a scenario file of fsys. Its program files are in the same folder or in the
// folder named "code".
func ReadFile(fsys fs.FS, name string) (*Scenario, error) {
	tree, err := strictyaml.ReadFile(fsys, name)
	if err != nil {
		return nil, err
	}
	return newScenario(tree, false, Folder{fsys, path.Dir(name)}, Folder{fsys, "code"})
}

// Parse parses the text of a scenario file. The file name is used in errors. Each program
// file is read from the first folder that has it.
func Parse(file string, text []byte, folders ...Folder) (*Scenario, error) {
	tree, err := strictyaml.Parse(file, text)
	if err != nil {
		return nil, err
	}
	return newScenario(tree, false, folders...)
}

// New builds a scenario from a YAML tree. The tree may be merged from several files; errors
// point at the file that each value came from.
func New(tree strictyaml.Value) (*Scenario, error) {
	return newScenario(tree, false)
}

func newScenario(tree strictyaml.Value, archived bool, folders ...Folder) (*Scenario, error) {
	s := &Scenario{tree: tree, archived: archived}
	if err := s.loadProgramFiles(folders); err != nil {
		return nil, err
	}
	c, err := s.read(tree)
	if err != nil {
		return nil, err
	}
	s.config = *c
	s.Edition = s.edition()
	return s, nil
}

// Tree returns the scenario's YAML tree, for use with [strictyaml.Value.Set] and
// [strictyaml.Value.Merge].
func (s *Scenario) Tree() strictyaml.Value { return s.tree }

// Title returns the title in lang, falling back to the first language that has one.
func (s *Scenario) Title(lang string) string { return s.title.in(lang) }

// Summary returns the short description, with the same fallback as Title, or "" if there is
// none.
func (s *Scenario) Summary(lang string) string { return s.summary.in(lang) }

// sections are the top-level keys that define the world. Run parameters can change them.
var sections = []string{"clients", "cluster", "env", "faults", "lock", "network", "resources", "rules", "table", "traffic"}

// optionalSections maps each section that may be omitted to an example value.
var optionalSections = map[string]string{
	"cluster": "{independent: 5}", "env": envExample, "faults": "[]", "lock": "{kind: redlock}", "network": "{latency: 1ms..4ms}",
}

// originalSections are hashed even when absent. This list must never change.
var originalSections = []string{"clients", "cluster", "faults", "lock", "network", "resources"}

// edition hashes the sections as written, so a new optional field or section does not
// change the edition of a file that omits it.
func (s *Scenario) edition() uint32 {
	tree := s.tree
	var form []byte
	for _, name := range originalSections {
		v, _ := tree.Get(name)
		form = v.AppendForm(form)
	}
	for _, name := range sections {
		if v, ok := tree.Get(name); ok && !slices.Contains(originalSections, name) {
			form = v.AppendForm(append(form, name...))
		}
	}
	sum := sha256.Sum256(s.appendProgramForm(form))
	return max(binary.BigEndian.Uint32(sum[:]), 1)
}

// read stores the file's metadata in s and returns its world.
func (s *Scenario) read(top strictyaml.Value) (*world.Config, error) {
	parts := make(map[string]strictyaml.Value)
	known := map[string]strictyaml.Reader{
		"id": strictyaml.Into(&s.ID, func(text string) (string, error) {
			if !scenarioID.MatchString(text) {
				return "", errors.New("a scenario id must be a letter or digit followed by up to 63 letters, digits, . + - or _")
			}
			return text, nil
		}),
		"title":   s.title.read,
		"summary": s.summary.read,
		"expect":  s.readExpect,
	}
	var program string
	s.addProgramKeys(known, &program)
	for _, name := range sections {
		known[name] = func(v strictyaml.Value) error {
			if example, ok := optionalSections[name]; ok && v.IsNull() {
				return v.Errorf("missing value; remove the key or write %s", example)
			}
			parts[name] = v
			return nil
		}
	}
	if err := top.Fields(known, "id", "title", "clients"); err != nil {
		return nil, err
	}
	c, err := readWorld(top, parts)
	if err != nil {
		return nil, err
	}
	shareProgram(c, program)
	if s.archived {
		return c, nil
	}
	if err := checkLookalikeKeys(top, c); err != nil {
		return nil, err
	}
	return c, nil
}

// languages are the supported languages, in fallback order.
var languages = [...]string{"en", "ms", "zh"}

// localizedText holds one string per language; missing translations are empty.
type localizedText [len(languages)]string

func (t *localizedText) in(lang string) string {
	if i := slices.Index(languages[:], lang); i >= 0 && t[i] != "" {
		return t[i]
	}
	return cmp.Or(t[:]...)
}

func (t *localizedText) read(v strictyaml.Value) error {
	known := make(map[string]strictyaml.Reader, len(languages))
	for i, lang := range languages {
		known[lang] = readVisibleText(&t[i])
	}
	if _, err := v.Text(); err == nil || v.IsNull() {
		return v.Translations(known, languages[:]...)
	}
	if err := v.Fields(known); err != nil {
		return err
	}
	if *t == (localizedText{}) {
		return v.Errorf("expected a text in at least one of en, ms and zh")
	}
	return nil
}

// readVisibleText reads a string and rejects invisible characters.
func readVisibleText(to *string) strictyaml.Reader {
	return func(v strictyaml.Value) error {
		if err := strictyaml.IntoText(to)(v); err != nil {
			return err
		}
		if hidden := invisible.First(*to); hidden != "" {
			return v.Errorf("%s is an invisible character; remove it", hidden)
		}
		return nil
	}
}

// Languages returns the languages in which the scenario has both a title and a summary.
func (s *Scenario) Languages() []string {
	var all []string
	for i, lang := range languages {
		if s.title[i] != "" && s.summary[i] != "" {
			all = append(all, lang)
		}
	}
	return all
}

// inSection reports whether a parameter path starts with a section name.
func inSection(path string) bool {
	first, _, _ := strings.Cut(path, ".")
	return slices.Contains(sections, first)
}
