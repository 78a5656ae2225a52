package site

import (
	"context"
	"html/template"
	"net/http"
	"slices"

	"lockstep/server/internal/course/rounds"
	"lockstep/server/lesson"
	"lockstep/server/playground"
)

// challengeView is the data for challenge.html. Text from the lesson is in the lesson's
// language, which may differ from the page's.
type challengeView struct {
	*puzzleView               // the challenge that the page opens with
	Puzzles     []*puzzleView // all that it can show without loading another page
	Game        *rounds.Game  // nil outside the rounds
	Trail       *puzzleTrail  // may be nil
	Lesson      *lesson.Lesson
	Lang        string // the lesson's language, if it differs from the page's

	lessons string // relative URL of the folder of lessons
}

func (pp *playgroundPages) serveChallenge(w http.ResponseWriter, r *http.Request) {
	lang := langOf(r)
	slug, id := r.PathValue("slug"), r.PathValue("id")
	l, ok := pp.course.Lesson(lang, slug)
	if !ok {
		pp.errors.serve(w, r, http.StatusNotFound)
		return
	}
	x, ok := l.Challenge(id)
	if !ok {
		pp.errors.serve(w, r, http.StatusNotFound)
		return
	}
	definition, ok := pp.library.Get(x.Run.Scenario)
	if !ok {
		pp.errors.serve(w, r, http.StatusNotFound)
		return
	}
	spec := stageSpec{scenario: definition, run: x.Run, lesson: l, challenge: x}
	if r.URL.Query().Has("puzzle") {
		spec.puzzle = newPuzzleTrail(pp.course, lang, slug+"/"+id)
	}
	pp.serveStage(w, r, lang, spec)
}

// challengeView describes the challenge of page v, whose editable parameters are knobs.
func (b *stageBuilder) challengeView(ctx context.Context, v *stageData, spec *stageSpec, knobs []playground.Knob) (*challengeView, error) {
	x := &challengeView{Lesson: spec.lesson, Game: rounds.Of(spec.lesson), Trail: spec.puzzle, lessons: "../"}
	if spec.start != nil { // a room's pages are elsewhere
		x.lessons = v.Root + v.Lang + "/lesson/"
	}
	if spec.lesson.Lang != v.Lang {
		x.Lang = spec.lesson.Lang
	}
	all, onPage := challengesOf(spec.lesson), []*lesson.Challenge{spec.challenge}
	if spec.inTalk {
		onPage = x.Game.PlacedPageOf(spec.challenge)
	} else if x.Game != nil {
		onPage = x.Game.PageOf(spec.challenge)
	}
	for i, challenge := range onPage {
		p, err := b.puzzleView(ctx, v.phrases, challenge, knobs)
		if err != nil {
			return nil, err
		}
		p.Next, p.NextOnPage = challengeAfter(spec.lesson, challenge), i+1 < len(onPage)
		if p.Hidden = challenge != spec.challenge; !p.Hidden {
			x.puzzleView = p
		}
		if x.Game != nil {
			p.Round = x.Game.Label(v.phrases, challenge)
		}
		if spec.start == nil && i > 0 && onPage[i-1].Kind == lesson.ChallengeBreak && len(p.Cards) > 0 { // in a room, a win stands alone
			x.Puzzles[i-1].Repair = p
		}
		x.Puzzles = append(x.Puzzles, p)
	}
	var err error
	if spec.start != nil && x.Game != nil && onPage[len(onPage)-1] == all[len(all)-1] { // a room cannot leave for the ending's own page
		v.Ending, err = b.endingView(ctx, v.view, x.Game)
	}
	return x, err
}

func challengesOf(l *lesson.Lesson) (all []*lesson.Challenge) {
	for _, b := range l.Blocks {
		if x, ok := b.Part.(*lesson.Challenge); ok {
			all = append(all, x)
		}
	}
	return all
}

// challengeAfter returns the challenge that a win of x leads to, or nil. Outside the rounds, which
// have no folds on their page, only a folded challenge leads to a folded one.
func challengeAfter(l *lesson.Lesson, x *lesson.Challenge) *lesson.Challenge {
	at := slices.IndexFunc(l.Blocks, func(b lesson.Block) bool { return b.ID == x.ID })
	entersFolds := l.IsRounds || l.Blocks[at].Folded
	for _, b := range l.Blocks[at+1:] {
		if next, ok := b.Part.(*lesson.Challenge); ok && (entersFolds || !b.Folded) {
			return next
		}
	}
	return nil
}

// describeChallenge gives a stage page the title and the parameters of its challenge.
func (v *stageData) describeChallenge(spec *stageSpec) {
	x := v.Stage
	v.LoadsProgress, v.AskPlace = true, x.Challenge.Name()
	x.Title, x.Summary = v.Say("lesson.challenge."+spec.challenge.Kind), ""
	for _, set := range x.Fieldsets {
		for i := range set.Fields {
			for _, p := range spec.run.Params {
				if f := &set.Fields[i]; f.Name == p.Name {
					f.Value = p.Value
				}
			}
		}
	}
	if spec.puzzle != nil {
		x.Title = spec.puzzle.Title
	}
	v.Title = x.Title + " · " + spec.lesson.Title + " · Lockstep"
	v.Description = spec.lesson.Summary
	if x.Challenge.Game != nil {
		x.Title, v.Title = x.Challenge.Round, spec.lesson.Title+" · Lockstep"
		v.Description = spec.lesson.Lede // the summary may name the solutions
		v.setPreview(".rounds", "/rounds/"+spec.lesson.Slug)
	}
	v.Canonical = spec.lesson.Lang + "/" + spec.path()
	v.Translations = v.translationsOf(spec.lesson)
	if spec.puzzle != nil {
		v.Languages = slices.Clone(v.Languages)
		for i := range v.Languages {
			v.Languages[i].Address += "?puzzle"
		}
	}
}

// Rebased returns text from the lesson with links that work on the challenge's page.
func (x *challengeView) Rebased(text template.HTML) template.HTML {
	return rebaseLinks(text, x.lessons, x.Slug)
}

// Back returns the relative URL of the challenge's block in the lesson.
func (x *challengeView) Back() string { return x.lessons + x.Slug + "#" + x.ID }

// AllowsActions reports whether any of the page's challenges allows an action.
func (x *challengeView) AllowsActions() bool {
	return slices.ContainsFunc(x.Puzzles, func(p *puzzleView) bool { return len(p.taps.Allow) > 0 })
}

// NeedsStrips reports whether the page has a control, or may show the table of a game with one.
func (x *challengeView) NeedsStrips() bool {
	return x.Control != nil || x.Game != nil && slices.ContainsFunc(x.Game.Challenges(), func(c *lesson.Challenge) bool { return c.Control != nil })
}

// Offers names the tallest controls of the page's challenges.
func (x *challengeView) Offers() string {
	switch {
	case len(x.Sliders) > 0:
		return "sliders"
	case slices.ContainsFunc(x.Puzzles, func(p *puzzleView) bool { return len(p.Cards) > 0 }):
		return "cards"
	}
	return "buttons"
}
