package lessons

import (
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/goccy/go-yaml"
)

// concept is a row of testdata/terms.yaml.
type concept struct {
	Concept, Glossary string
	MS, ZH            term
}

type term struct{ Use, Avoid string }

// passage is a piece of text that a learner reads, and the file or key it comes from.
type passage struct{ source, text string }

var (
	fencedBlock = regexp.MustCompile("(?ms)^```(\\w*)\n(.*?)^```$")
	// exempt matches code, link targets, placeholders, heading ids and English glosses.
	exempt = regexp.MustCompile("`[^`]*`|\\]\\([^)]*\\)|\\{[#\\w-]+\\}|[(（][A-Za-z ]+[)）]")

	textBlocks = []string{"scene", "predict", "quiz", "challenge", "exercise", "code", "note", "decision"}
	textKeys   = []string{"title", "summary", "label", "say", "ask", "text", "reply", "right", "name", "means", "hints", "after", "advice", "cost", "vote", "won", "table"}
)

func TestTermsAgree(t *testing.T) {
	var table []concept
	if err := yaml.UnmarshalWithOptions(must(os.ReadFile("testdata/terms.yaml")), &table, yaml.Strict()); err != nil {
		t.Fatal(err)
	}
	for _, lang := range []string{"ms", "zh"} {
		course, catalog := lessonPassages(t, lang), catalogPassages(lang)
		all := slices.Concat(course, catalog, dataPassages(t, lang))
		names := glossaryNames(t, lang)
		for _, row := range table {
			want := map[string]term{"ms": row.MS, "zh": row.ZH}[lang]
			t.Run(lang+"/"+row.Concept, func(t *testing.T) {
				if want.Avoid != "" {
					for _, p := range matching(all, want.Avoid) {
						t.Errorf("%s: %q matches %s; the term is %q", p.source, p.text, want.Avoid, want.Use)
					}
				}
				if !uses(course, want.Use) {
					t.Errorf("no lesson uses %q", want.Use)
				}
				if !uses(catalog, want.Use) {
					t.Errorf("no phrase uses %q", want.Use)
				}
				if row.Glossary != "" && names[row.Glossary] != want.Use {
					t.Errorf("the glossary calls it %q, want %q", names[row.Glossary], want.Use)
				}
			})
		}
	}
}

func TestTermsExemptOnlyCodeAndGlosses(t *testing.T) {
	for text, want := range map[string]int{
		"Lease luput.":                     1,
		"[lease](how-long)":                1,
		"(lease itu sudah luput, 10 s)":    1,
		"Pajakan (lease) luput.":           0,
		"租约（lease）":                        0,
		"`lease` {lease} [pajakan](lease)": 0,
	} {
		if got := len(matching([]passage{{text: text}}, `\blease\b`)); got != want {
			t.Errorf("%q: %d matches, want %d", text, got, want)
		}
	}
}

// matching returns the passages that match a pattern outside their exempt parts.
func matching(list []passage, pattern string) (found []passage) {
	re := regexp.MustCompile("(?i)" + pattern)
	for _, p := range list {
		if re.MatchString(p.text) && re.MatchString(exempt.ReplaceAllString(p.text, " ")) {
			found = append(found, p)
		}
	}
	return found
}

// lessonPassages returns the lines of every lesson and page, and the texts of their blocks.
func lessonPassages(t *testing.T, lang string) (list []passage) {
	for _, file := range slices.Concat(must(fs.Glob(FS, "*."+lang+".md")), must(fs.Glob(FS, "pages/*."+lang+".md"))) {
		text := string(must(fs.ReadFile(FS, file)))
		for _, block := range fencedBlock.FindAllStringSubmatch(text, -1) {
			if slices.Contains(textBlocks, block[1]) {
				list = append(list, yamlPassages(t, file, block[2], func(path []string) bool {
					return slices.Contains(textKeys, path[len(path)-1])
				})...)
			}
		}
		for line := range strings.SplitSeq(fencedBlock.ReplaceAllString(text, ""), "\n") {
			list = append(list, passage{file, line})
		}
	}
	return list
}

func catalogPassages(lang string) (list []passage) {
	for key, text := range must(Phrases(FS, lang)) {
		list = append(list, passage{"phrase " + key, text})
	}
	return list
}

// dataPassages returns one language's texts from the files that hold all languages:
// the glossary, scenarios, library pitfalls, the matrix and the playground.
func dataPassages(t *testing.T, lang string) (list []passage) {
	for _, pattern := range []string{"*.yaml", "scenarios/*.yaml", "habits/*.yaml", "matrix/*.yaml"} {
		for _, file := range must(fs.Glob(FS, pattern)) {
			list = append(list, yamlPassages(t, file, string(must(fs.ReadFile(FS, file))), func(path []string) bool {
				return slices.Contains(path, lang) && !slices.Contains(path, "forms")
			})...)
		}
	}
	return list
}

// yamlPassages returns the strings of a YAML document whose key paths satisfy the predicate
// keep.
func yamlPassages(t *testing.T, file, document string, keep func(path []string) bool) (list []passage) {
	var root any
	if err := yaml.Unmarshal([]byte(document), &root); err != nil {
		t.Fatalf("%s: %v", file, err)
	}
	var walk func(value any, path []string)
	walk = func(value any, path []string) {
		switch value := value.(type) {
		case map[string]any:
			for key, child := range value {
				walk(child, append(path, key))
			}
		case []any:
			for _, child := range value {
				walk(child, path)
			}
		case string:
			if keep(path) {
				list = append(list, passage{file, value})
			}
		}
	}
	walk(root, nil)
	return list
}

// glossaryNames maps the id of each glossary entry to its name in a language.
func glossaryNames(t *testing.T, lang string) map[string]string {
	var glossary struct {
		Terms []struct {
			ID     string
			MS, ZH struct{ Name string }
		}
	}
	if err := yaml.Unmarshal(must(fs.ReadFile(FS, "glossary.yaml")), &glossary); err != nil {
		t.Fatal(err)
	}
	names := make(map[string]string)
	for _, entry := range glossary.Terms {
		names[entry.ID] = map[string]string{"ms": entry.MS.Name, "zh": entry.ZH.Name}[lang]
	}
	return names
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// uses reports whether any passage has the term, in any case.
func uses(list []passage, term string) bool {
	term = strings.ToLower(term)
	has := func(text string) bool { return strings.Contains(strings.ToLower(text), term) }
	return slices.ContainsFunc(list, func(p passage) bool { return has(p.text) && has(exempt.ReplaceAllString(p.text, " ")) })
}
