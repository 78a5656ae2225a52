// Package sourcepane prepares the source code that stands beside the Step button. It takes the
// functions from the files that run, and labels their lines with the names that waypoints use.
// It also has a JavaScript version, which its tests run beside the Go.
package sourcepane

import (
	"html/template"
	"regexp"
	"slices"
	"strings"

	"lockstep/server/course/codesample"
	"lockstep/sim/lock"
	"lockstep/sim/resource"
	"lockstep/web/playback/stepper"
	"lockstep/web/text/phrase"
)

// A Listing holds functions of one source file.
type Listing struct {
	Path, About string
	Identifier  string // of its first function, which a phone shows in place of About
	Lines       []Line
}

// A Line is a line of a Listing. Block and Slot may be empty.
type Line struct {
	HTML  template.HTML
	Block stepper.Block
	Slot  stepper.Slot
}

// labels gives the block and slot of the line that contains a text. The first match applies.
var labels = []struct {
	text  string
	block stepper.Block
	slot  stepper.Slot
}{
	{"quorum :=", "", stepper.Quorum},
	{"start :=", stepper.ReadClock, stepper.Start},
	{"replies :=", stepper.AskNodes, stepper.Replies},
	{"now :=", stepper.ReadClockAgain, stepper.Now},
	{"elapsed :=", stepper.ReadClockAgain, stepper.Elapsed},
	{"votes :=", stepper.Decide, stepper.Votes},
	{"validity :=", stepper.Decide, stepper.Validity},
	{"ok :=", stepper.Decide, stepper.OK},
	{"held.token", stepper.Release, ""},
	{"unlockAll", stepper.Unlock, ""},
	{"return nil", stepper.Unlock, ""},
	{"return &lease", stepper.Hold, ""},

	{"requestFence", stepper.ObtainFence, stepper.Fence},
	{"held.fence == 0", stepper.CheckLock, ""},

	{"r.highest.value + 1", stepper.IssueToken, stepper.Slot(stepper.IssueToken)},
	{"case token >", stepper.HigherToken, stepper.Slot(stepper.HigherToken)},
	{"r.highest =", stepper.HigherToken, ""},
	{"case token <", stepper.LowerToken, stepper.Slot(stepper.LowerToken)},
	{"WhyStaleNumber", stepper.LowerToken, ""},
	{"case client", stepper.RivalsToken, stepper.Slot(stepper.RivalsToken)},
	{"WhyAnothers", stepper.RivalsToken, ""},
	{`return ""`, stepper.SameToken, stepper.Slot(stepper.SameToken)},
}

var (
	function    = regexp.MustCompile(`(?ms)^func \([^)]*\) (\w+)\(.*?^}`)
	tracingCall = regexp.MustCompile(`(?m)^\t+env\.(Phase|Report)\(.*\n`)
	comment     = regexp.MustCompile(`// (\w+).*`)
)

// All returns the listings of Redlock, of the request for a fencing token, and of the resource's counter and check.
func All(phrases phrase.Catalog) []Listing {
	redlock, _ := lock.Source(stepper.LockFile)
	lockPath := "sim/lock/" + stepper.LockFile
	listing := func(path, file, aboutKey string, names ...string) Listing {
		return Listing{Path: path, About: phrases.Say(aboutKey), Identifier: names[0], Lines: lines(file, phrases, names...)}
	}
	return []Listing{
		listing(lockPath, redlock, "site.stepper.lock", "acquire", "release"),
		listing(lockPath, redlock, "site.stepper.fence", "fence"),
		listing("sim/resource/guard.go", resource.GuardSource(), "site.stepper.guard", "checkFence", "nextFence"),
	}
}

// lines returns the named functions of a file, without the calls that only record the trace.
func lines(file string, phrases phrase.Catalog, names ...string) (list []Line) {
	var functions []string
	for _, match := range function.FindAllStringSubmatch(file, -1) {
		if slices.Contains(names, match[1]) {
			functions = append(functions, match[0])
		}
	}

	code := strings.Join(functions, "\n\n")
	code = tracingCall.ReplaceAllString(code, "")
	code = strings.ReplaceAll(translateComments(code, phrases), "\t", "  ")
	html := strings.Split(codesample.Highlight("go", code), "\n")
	for i, text := range strings.Split(code, "\n") {
		line := Line{HTML: template.HTML(html[i])}
		for _, label := range labels {
			if strings.Contains(text, label.text) {
				line.Block, line.Slot = label.block, label.slot
				break
			}
		}
		list = append(list, line)
	}
	return list
}

// translateComments replaces each comment with the phrase that is named after its first word.
func translateComments(code string, phrases phrase.Catalog) string {
	return comment.ReplaceAllStringFunc(code, func(text string) string {
		return "// " + phrases.Say("site.stepper.comment."+strings.ToLower(comment.FindStringSubmatch(text)[1]))
	})
}
