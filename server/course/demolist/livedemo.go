// Package demolist lists the live demos that a lesson can offer and a room can show. It only
// describes them: the command line starts their processes.
package demolist

import "slices"

// The names of the demos. The title of each is the phrase room.demo.name.NAME.
const (
	Failover         = "failover"
	Redlock          = "redlock"
	RedlockCrash     = "redlock-crash"
	RedlockNoFencing = "redlock-no-fencing"
	Sandbox          = "sandbox"
)

// Demo describes a live demo.
type Demo struct {
	Name     string
	Scripted bool   // it has steps, a result and an earlier run, unlike the sandbox
	Change   Change // of a variant

	Prediction string // the ID of its question for the class, or ""; see [Ask]
	Right      int    // the option that is correct if the presenter follows the script
}

// All lists the demos in the order of the presenter's menu.
var All = []Demo{
	{Name: Failover, Scripted: true, Prediction: "failover", Right: 0},
	{Name: RedlockCrash, Scripted: true, Prediction: "redlock-crash", Right: 1},
	{Name: RedlockNoFencing, Scripted: true, Prediction: "redlock", Right: 0},
	{Name: Redlock, Scripted: true, Prediction: "redlock-fenced", Right: 1},
	{Name: Sandbox},
}

// Find returns the demo or variant with a name.
func Find(name string) (Demo, bool) {
	for _, d := range slices.Concat(All, Variants) {
		if d.Name == name {
			return d, true
		}
	}
	return Demo{}, false
}

// Command returns the command line that plays a scripted demo in a terminal.
func (d Demo) Command(lang string) string {
	args := d.Name
	if d.Change != Unchanged {
		args = Failover + " --" + string(d.Change)
	} else if d.Name == RedlockNoFencing {
		args = Redlock + " --no-fencing"
	}
	if lang != "en" {
		args += " --lang " + lang
	}
	return "lockstep demo " + args + " --brief"
}

// Names returns the names of all demos, without their variants.
func Names() (names []string) {
	for _, d := range All {
		names = append(names, d.Name)
	}
	return names
}

// Ask returns the phrase keys of a prediction's question and its options.
func Ask(prediction string) (question string, options []string) {
	question = "livepage.predict." + prediction
	return question, []string{question + ".0", question + ".1"}
}

// QuestionID returns the ID under which a lesson that offers these demos keeps the answer to the
// prediction of one. Three demos share the ID live-demo in stored progress, so it goes to the first
// of them that the lesson offers.
func QuestionID(offered []string, name string) string {
	shares := func(name string) bool { return name == Failover || name == Redlock || name == RedlockNoFencing }
	if i := slices.IndexFunc(offered, shares); i >= 0 && offered[i] == name {
		return "live-demo"
	}
	return "live-demo-" + name
}
