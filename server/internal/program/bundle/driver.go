package bundle

import (
	"reflect"
	"regexp"
	"slices"
	"strings"

	"lockstep/sim/run"
)

const (
	// DriverFile names the file of a bundle that drives the program. Nothing imports it.
	DriverFile = "./lockstep-driver.js"

	// DriverDivider separates the part of a driver that runs before the program from the
	// part that runs after it. Without it, all of a driver runs after.
	DriverDivider = "// --- Your code runs here. ---"

	// DefaultExport is the variable that holds a default export without a name of its own.
	DefaultExport = "defaultExport"
)

// Program returns the bundle as a program parameter.
func (b *Bundle) Program() string {
	if source := b.Files[0].Source; len(b.Files) == 1 && len(source) <= run.MaxProgram && reflect.DeepEqual(*b, Bundle{Files: b.Files}) {
		return source
	}
	return b.encode()
}

// WithDriver returns a copy that has the driver, or no driver if source is "".
func (b *Bundle) WithDriver(source string) *Bundle {
	c := *b
	if c.Files = slices.Clone(b.Files); b.Driver() != "" {
		c.Files = c.Files[:len(c.Files)-1]
	}
	if source != "" {
		c.Files = append(c.Files, File{Name: DriverFile, Source: source})
	}
	return &c
}

// Driver returns the source of the driver, or "".
func (b *Bundle) Driver() string {
	last := len(b.Files) - 1
	imports := func(f File) bool {
		for _, table := range []map[string]int{f.Imports, f.Requires} {
			for _, target := range table {
				if target == last {
					return true
				}
			}
		}
		return false
	}
	if b.Files[last].Name != DriverFile || slices.ContainsFunc(b.Files, imports) {
		return ""
	}
	return b.Files[last].Source
}

// Driven is a program whose entry file ends with the second part of its driver, which can
// therefore use every top-level name.
type Driven struct {
	*Bundle
	Setup      string // the driver's first part
	HasCalls   bool   // the driver's second part contains code, not only comments
	EntryLines int    // the number of lines that belong to the user's file
	setupLines int
}

// DriverLine converts a line after EntryLines to a line of the driver.
func (d *Driven) DriverLine(line int) int { return max(1, line-d.EntryLines-1+d.setupLines) }

var lineComment = regexp.MustCompile(`(?m)^\s*//.*$`)

// Drive moves the driver into the entry file.
func (b *Bundle) Drive() *Driven {
	d := &Driven{Bundle: b.WithDriver("")}
	calls := Normalize(b.Driver())
	if setup, rest, ok := strings.Cut(calls, DriverDivider); ok {
		d.Setup, d.setupLines = setup, strings.Count(setup, "\n")+1
		_, calls, _ = strings.Cut(rest, "\n")
	}
	d.HasCalls = strings.TrimSpace(lineComment.ReplaceAllString(calls, "")) != ""
	entry := &d.Files[0]
	d.EntryLines = strings.Count(entry.Source, "\n") + 1
	source, exports := NameDefaultExport(entry.Source), ""
	if calls = withoutImports(calls); strings.Contains(calls, "__exports") {
		exports = exportsOf(source)
	}
	entry.Source = source + "\n;(async (__exports) => {\n" + calls + "\n})(" + exports + ");"
	return d
}

var (
	defaultExport = regexp.MustCompile(`(?m)^[ \t]*export\s+default\s+`)
	namedDefault  = regexp.MustCompile(`^(?:(?:abstract\s+)?class\s+|interface\s+|(?:async\s+)?function[\s*]+)([\w$]+)`)
)

// NameDefaultExport assigns an anonymous default export to [DefaultExport]. It adds no line.
func NameDefaultExport(source string) string {
	at := defaultExport.FindStringIndex(source)
	if at == nil {
		return source
	}
	if name := namedDefault.FindStringSubmatch(source[at[1]:]); name != nil && name[1] != "extends" && name[1] != "implements" {
		return source
	}
	return source[:at[0]] + "export const " + DefaultExport + " = " + newlines(source[at[0]:at[1]]) + source[at[1]:]
}

func newlines(text string) string { return strings.Repeat("\n", strings.Count(text, "\n")) }

var (
	importStatement = regexp.MustCompile(`(?m)^[ \t]*import\s*(?:([\w$\s,*]*(?:\{[^}]*\})?)\s*from\s*)?(['"][^'"\n]+['"])`)
	requireFile     = regexp.MustCompile(`\brequire\(\s*['"]\.\.?/[^'"\n]*['"]\s*\)`)
	renamed         = regexp.MustCompile(`([\w$]+)\s+as\s+([\w$]+)`)
	typeOnly        = regexp.MustCompile(`\btype\s+[\w$]+(\s+as\s+[\w$]+)?\s*,?`)
)

// withoutImports rewrites a driver's imports so that they can appear in a function. A
// relative path means the program.
func withoutImports(driver string) string {
	driver = requireFile.ReplaceAllString(driver, "__exports")
	return importStatement.ReplaceAllStringFunc(driver, func(statement string) string {
		match := importStatement.FindStringSubmatch(statement)
		clause, module := strings.TrimSpace(match[1]), "await import("+match[2]+")"
		if IsPath(match[2][1:]) {
			module = "{ default: __exports, ...__exports }"
		}
		if strings.HasPrefix(clause, "type ") {
			return newlines(statement)
		}
		plain, named, _ := strings.Cut(strings.TrimSuffix(clause, "}"), "{")
		named = renamed.ReplaceAllString(typeOnly.ReplaceAllString(named, ""), "$1: $2")
		declarations := []string{"{" + strings.Join(strings.Fields(named), " ") + "} = " + module}
		for name := range strings.SplitSeq(plain, ",") {
			if words := strings.Fields(name); len(words) == 1 {
				declarations = append(declarations, "{ default: "+words[0]+" } = "+module)
			} else if len(words) > 1 {
				declarations = append(declarations, words[len(words)-1]+" = "+module)
			}
		}
		return "const " + strings.Join(declarations, ", ") + ";" + newlines(statement)
	})
}

var (
	exportedName = regexp.MustCompile(`(?m)^[ \t]*export\s+(default\s+)?(?:abstract\s+|async\s+)?(?:function[\s*]+|(?:class|const|let|var|enum)\s+)([\w$]+)`)
	exportedList = regexp.MustCompile(`(?m)^[ \t]*export\s*\{([^}]*)\}\s*(from\b)?`)
)

// exportsOf returns an expression for what a file exports.
func exportsOf(source string) string {
	var members []string
	add := func(name, local string) {
		members = append(members, name+": typeof "+local+` === "undefined" ? undefined : `+local) // the name may be a type, which has no value at run time
	}
	for _, match := range exportedName.FindAllStringSubmatch(source, -1) {
		if match[1] != "" || match[2] == DefaultExport {
			add("default", match[2])
		} else {
			add(match[2], match[2])
		}
	}
	for _, match := range exportedList.FindAllStringSubmatch(source, -1) {
		for item := range strings.SplitSeq(typeOnly.ReplaceAllString(lineComment.ReplaceAllString(match[1], ""), ""), ",") {
			if words := strings.Fields(item); len(words) > 0 && match[2] == "" {
				add(words[len(words)-1], words[0])
			}
		}
	}
	if members == nil {
		return "globalThis.module.exports"
	}
	return "{" + strings.Join(members, ", ") + "}"
}
