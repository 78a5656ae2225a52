package classpages

import (
	"fmt"
	"net/http"
	"slices"
	"strconv"

	"lockstep/server/classroom/classes"
	"lockstep/server/classroom/gradebook"
	"lockstep/server/classroom/keyring"
	"lockstep/server/site"
	"lockstep/web/text/phrase"
)

const maxMissedQuestions = 10

// classTable is the instructor's page.
type classTable struct {
	Learners []learnerRow
	Lessons  []*gradebook.Lesson
	Columns  []*gradebook.Lesson // the lessons that a member has begun, including the overview and talks
	Topics   []topicChoice       // what a room for the class can open with
	Groups   []taskGroup         // exercises, challenges and rounds
	Missed   []gradebook.MissedQuestion

	Games         []gradebook.Game // those in which a member has voted
	Talks         []gradebook.Talk // likewise
	MissedBallots []gradebook.MissedQuestion

	// What has results, but is not on this server, or is refused by it.
	Unloaded      []gradebook.Unloaded
	UnloadedTalks []string // by ID
	HasMissing    bool
	HasRefused    bool

	Invitation  string // an absolute URL
	KeyLink     string // likewise; empty if the browser lacks the class's key
	HasNewLink  bool   // the host has just replaced KeyLink
	QR          qrView // encodes the invitation URL
	Root        string // the URL that both links start with
	Unreachable string // why other devices cannot open the invitation URL, or ""
}

type learnerRow struct {
	classes.Learner
	Label  string // the nickname, made distinct if necessary
	Totals gradebook.Totals
	Rounds int // the challenges of the rounds that the learner has passed
}

// Passed returns how many tasks of a [taskGroup]'s kind the learner has passed.
func (l learnerRow) Passed(kind string) int {
	switch kind {
	case "exercises":
		return l.Totals.Exercises
	case "rounds":
		return l.Rounds
	}
	return l.Totals.Challenges
}

type taskGroup struct {
	Kind  string       // "exercises", "challenges" or "rounds"
	Size  int          // the number of its tasks
	Tasks []taskColumn // those that a member has attempted
}

type taskColumn struct {
	*gradebook.Task
	Title, Address string // Address is relative to the language's root
	Passed         int
	Failures       []string
}

// serveTable shows the instructor each learner's progress, and the links that lead to the class.
func (p *classPages) serveTable(w http.ResponseWriter, r instructorRequest) error {
	results, err := p.loadResults(r)
	if err != nil {
		return err
	}
	if r.key != "" { // this visit has extended the class's life, so the key must last as long
		keyring.Classes.Keep(w, r.Request, r.class.Code, r.key)
	}

	root := p.layout.RootURL(r.Request)
	code := string(r.class.Code)
	invitation := root + "c/" + code
	qr, err := encodeQR(invitation)
	if err != nil {
		return err
	}

	lang := site.LangOf(r.Request)
	outline := results.outline
	records := results.records
	table := &classTable{
		Learners: learnerRows(outline, results.learners),
		Lessons:  outline.Lessons,
		Columns:  begunLessons(outline, records),
		Topics:   presentableLessons(p.outliner.course, lang),
		Groups:   attemptedTaskGroups(p.phrases[lang], outline, records),
		Missed:   gradebook.MostMissed(outline, records, maxMissedQuestions),

		Games:         results.games,
		Talks:         results.talks,
		MissedBallots: gradebook.MostMissedBallots(results.games, records, maxMissedQuestions),

		Unloaded:      results.unloaded,
		UnloadedTalks: results.unloadedTalks,
		HasMissing:    results.hasMissing,
		HasRefused:    results.hasRefused,

		Invitation:  invitation,
		QR:          qr,
		Root:        root,
		Unreachable: p.layout.UnreachableNotice(p.phrases[lang], root),
	}
	if r.key != "" {
		table.KeyLink = instructorLink(root, lang, r.class.Code, r.key)
		table.HasNewLink = r.URL.Query().Has(newLinkQuery)
	}
	p.show(w, r.Request, http.StatusOK, &classView{Page: "table", Class: r.class.Class, Table: table})
	return nil
}

func learnerRows(outline *gradebook.Outline, learners []classes.Learner) []learnerRow {
	labels := classes.Labels(learners)
	var rows []learnerRow
	for _, l := range learners {
		row := learnerRow{Learner: l, Label: labels[l.ID], Totals: l.Totals(outline)}
		for _, task := range outline.Rounds {
			if l.Status(task.Name()) == gradebook.Passed {
				row.Rounds++
			}
		}
		rows = append(rows, row)
	}
	return rows
}

// begunLessons returns the lessons and talks that a member has completed, or answered a question of.
func begunLessons(outline *gradebook.Outline, records []*gradebook.Record) []*gradebook.Lesson {
	var begun []*gradebook.Lesson
	for _, l := range slices.Concat(outline.LessonsFor(records...), outline.Talks) {
		hasBegun := func(r *gradebook.Record) bool {
			result := r.Lesson(l)
			return result.Completed || result.Answered > 0
		}
		if slices.ContainsFunc(records, hasBegun) {
			begun = append(begun, l)
		}
	}
	return begun
}

// attemptedTaskGroups groups the tasks by kind. It omits a kind that no member has attempted.
func attemptedTaskGroups(c phrase.Catalog, outline *gradebook.Outline, records []*gradebook.Record) []taskGroup {
	exercises := taskGroup{Kind: "exercises"}
	challenges := taskGroup{Kind: "challenges"}
	rounds := taskGroup{Kind: "rounds"}
	for _, task := range slices.Concat(outline.TasksFor(records...), outline.RoundsFor(records...)) {
		group := &exercises
		if task.Lesson.IsRounds {
			group = &rounds
		} else if task.Challenge != nil {
			group = &challenges
		}
		group.Size++

		hasAttempted := func(r *gradebook.Record) bool { return r.Status(task.Name()) != gradebook.NotStarted }
		if slices.ContainsFunc(records, hasAttempted) {
			group.Tasks = append(group.Tasks, describeTask(c, task, task.Tally(records)))
		}
	}

	groups := []taskGroup{exercises, challenges, rounds}
	return slices.DeleteFunc(groups, func(g taskGroup) bool { return len(g.Tasks) == 0 })
}

func describeTask(c phrase.Catalog, task *gradebook.Task, tally gradebook.Tally) taskColumn {
	column := taskColumn{Task: task, Passed: tally.Passed}
	if x := task.Exercise; x != nil {
		column.Title, column.Address = x.Title, "code?exercise="+x.Name()
	} else {
		column.Title, column.Address = site.StripTags(string(task.Challenge.Ask)), "lesson/"+task.Name()
	}
	for _, f := range tally.Failures {
		key := "site.class.tally.fail"
		if f.Count == 1 {
			key += ".one"
		}
		column.Failures = append(column.Failures, c.Say(key, "n", strconv.Itoa(f.Count), "check", checkName(c, task, f.Check)))
	}
	return column
}

// checkName describes a [gradebook.Failure]'s check as plain text.
func checkName(c phrase.Catalog, task *gradebook.Task, check int) string {
	switch {
	case task.Challenge != nil:
		return c.Say("site.class.tally.unmet")
	case check == gradebook.NoCheck:
		return c.Say("site.class.tally.broken")
	}
	return site.StripTags(string(task.Exercise.Checks[check].Name))
}

func ratio(n, of int) string { return fmt.Sprintf("%d / %d", n, of) }
