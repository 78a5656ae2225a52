package stage

import (
	"math"
	"strings"

	"lockstep/internal/picture/pacing"
	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/web/phrase"
	"lockstep/web/tree"
)

// seedField names the form's seed field, which is not a run parameter.
const seedField = "seed"

// maxRandomSeed keeps random seeds short enough to read aloud.
const maxRandomSeed = 10_000

// paramsForm is the dialog that restarts the run with another seed or other parameters.
type paramsForm struct {
	view        View
	page        Page
	phrases     phrase.Catalog
	playback    *playback
	history     *history
	dialogs     *dialogs
	editor      *editor
	inChallenge bool
}

// open opens the form with the current run's parameters.
func (p *paramsForm) open(arg string) {
	if p.playback.deferUntilShown(p.open, arg) {
		return
	}
	p.dialogs.open(Params)
	p.fill()
}

// fill copies the current run's parameters into the form.
func (p *paramsForm) fill() {
	own, _ := p.history.lock()
	r := own.Run
	values := []Field{{Name: seedField, Value: seedOf(r)}}
	for _, param := range r.Params {
		if !param.IsProgram() { // it has no field, and may be compressed
			values = append(values, Field{Name: param.Name, Value: param.Value})
		}
	}
	p.view.SetText(ParamsProblem, "")
	p.view.Fill(ParamsForm, values)
}

// submit validates the form and restarts the run with its values.
func (p *paramsForm) submit(fields []Field) {
	seed, ok := trace.ParseWhole(fieldValue(fields, seedField), math.MaxUint64)
	if !ok {
		p.view.SetText(ParamsProblem, p.phrases.Say("viewer.seed.wrong"))
		return
	}
	if name, problem := p.validate(fields); problem != "" {
		p.view.SetText(ParamsProblem, problem)
		p.view.FocusField(ParamsForm, name)
		return
	}
	if p.dialogs.current == Params {
		p.dialogs.showFormError = func(problem string) { p.showError(fields, problem) }
	}
	p.restart(func(r *run.Run) {
		if p.inChallenge { // a card may have set parameters that have no field
			r.Params = p.history.defaultRun.Params
		}
		r.Seed = seed
		r.Params = mergeParams(r.Params, keepExplicit(p.history.defaultRun.Params, fields))
	})
}

// validate returns the first invalid field and a message, or empty strings. A field's
// limits assume that the others have their defaults, so when several parameters are overridden
// the server checks the limits instead.
func (p *paramsForm) validate(fields []Field) (name, problem string) {
	own, _ := p.history.lock()
	single := len(mergeParams(own.Run.Params, fields)) == 1
	for _, f := range fields {
		if f.Name == seedField || f.Value == f.Usual {
			continue
		}
		from, to, isRange := strings.Cut(f.Value, "..")
		if !isRange {
			to = from
		}
		low, ok := parseQuantity(from)
		high, highOK := parseQuantity(to)
		least, most := p.view.Limits(ParamsForm, f.Name)
		switch {
		case !ok || !highOK:
		case low > high:
			return f.Name, p.phrases.Say("viewer.params.reversed")
		case single && least != "" && !within(low, high, least, most):
			return f.Name, p.phrases.Say("viewer.params.outside", "least", least, "most", most)
		}
	}
	return "", ""
}

// showError shows why the submitted parameters were rejected, and focuses the field with
// the longest name that the message mentions.
func (p *paramsForm) showError(fields []Field, problem string) {
	named := ""
	for _, f := range fields {
		if len(f.Name) > len(named) && strings.Contains(problem, f.Name) {
			named = f.Name
		}
	}
	p.view.SetText(ParamsProblem, problem)
	p.view.FocusField(ParamsForm, named)
}

// newSeed restarts the run with a different random seed.
func (p *paramsForm) newSeed() {
	p.restart(func(r *run.Run) {
		for old := r.Seed; r.Seed == old; {
			r.Seed = uint64(1 + p.page.Random(maxRandomSeed))
		}
	})
}

// restart branches with a changed seed or parameters, keeping the actions and the playhead's
// time.
func (p *paramsForm) restart(change func(*run.Run)) {
	wasPlaying, before := p.dialogs.wasPlaying || p.playback.shown.player.Playing(), p.history.current().Link
	_, row := p.history.lock()
	if err := p.history.editLock(func(t *tree.Tree) error { return t.Restart(change) }); err != nil {
		p.dialogs.showError(errorText(p.phrases, err))
		return
	}
	if p.history.current().Link == before {
		p.history.forgetLastEdit()
		p.dialogs.showFormError = nil
		p.view.SetText(ParamsProblem, p.phrases.Say("viewer.params.same"))
		return
	}
	at := p.playback.now()
	if p.inChallenge || row != "" {
		at = 0 // an attempt is replayed from the start, and the time of a row belongs to another run
	}
	to := &transition{at: at, happened: -1, play: wasPlaying}
	if showsShop(p.view, p.playback) && p.playback.shown.player.Moment().Telling == pacing.ByBeats {
		to.at, to.onShown = 0, func() { p.playback.playUnlessStill() } // a waiting shop would not show the change
	}
	p.editor.showNewBranch(to)
	if p.playback.incoming == nil {
		p.dialogs.close()
	}
}
