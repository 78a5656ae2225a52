package awaitsites

import (
	"cmp"
	"maps"
	"slices"

	"github.com/grafana/sobek/ast"

	"lockstep/sim/filter"
)

// A reply is the way in which an acquisition tells its caller whether the lock was granted.
type reply uint8

const (
	truthyIfGranted reply = iota
	falsyIfGranted
	throwsIfRefused
	unknownReply
)

// stages is a set of stages.
type stages uint8

func (s stages) has(stage Stage) bool  { return s&(1<<stage) != 0 }
func (s stages) only(stage Stage) bool { return s == 1<<stage }

func stagesOf(f flow) (s stages) {
	for _, state := range f {
		s |= 1 << state.stage
	}
	return s
}

// A visit collects what a walk saw at one call.
type visit struct {
	sourceCall
	frame         // the first in which it was reached
	stages        stages
	beforeAttempt bool // the walk reached it before it reached any attempt
	relocks       bool
	otherKey      bool // as in [status], on some path
}

// note records that some paths reach a call.
func (w *walk) note(call sourceCall, awaited bool, f flow) *visit {
	v := w.visits[call.CallExpression]
	if v == nil {
		v = &visit{sourceCall: call, frame: w.frame, beforeAttempt: w.attempts == 0}
		w.visits[call.CallExpression] = v
	}
	v.stages |= stagesOf(f)
	v.otherKey = v.otherKey || slices.ContainsFunc(f, func(s state) bool { return s.otherKey })
	v.unawaited = v.unawaited || w.unawaited || !awaited
	return v
}

// bestWalk returns the first walk that agrees with the trial. The source seldom says how an acquisition
// reports a refusal, but only the right [reply] leads the holder to the work and keeps its rival out.
func (r *workReader) bestWalk(statements []ast.Statement) *walk {
	for reply := range unknownReply {
		if w := r.walk(statements, reply); w.agreesWithTrial() {
			return w
		}
	}

	w := r.walk(statements, unknownReply)
	w.lost = w.attempts == 0
	return w
}

// walk follows the paths from the function in which the trial began. If they do not lead to one of its
// other functions, as when a decorator calls it, that one is walked by itself.
func (r *workReader) walk(statements []ast.Statement, reply reply) *walk {
	w := &walk{
		workReader: r,
		reply:      reply,
		exits:      make(map[exit]flow),
		passed:     make(map[variable]ast.Expression),
		entered:    make(map[any]bool),
		summarized: make(map[any]bool),
		followed:   make(map[*ast.CallExpression]bool),
		visits:     make(map[*ast.CallExpression]*visit),
		reached:    make(map[ast.Expression]stages),
	}
	for _, site := range r.nodes(slices.Concat(r.section.Work, r.section.Refusal)) {
		w.reached[site.expression] = 0
	}
	work := r.nodes(r.section.Work)
	if len(work) == 0 {
		return w
	}

	start := func(function any, stage Stage) {
		f := flow{{status: status{stage: stage}}}
		switch {
		case w.entered[function]:
		case function == nil:
			w.entered[nil] = true
			w.statements(statements, f)
		default:
			w.body(function, function, true, f)
		}
	}
	for _, site := range r.nodes(r.section.Acquisition) {
		start(site.function(), Before)
	}

	// The work may have got to the lock in a way that the source does not show.
	innermost := work[len(work)-1]
	if innermost.function() != nil && !w.isCovered(innermost.ancestors) {
		start(innermost.function(), Under)
	}
	return w
}

// isCovered reports whether the walk has entered the function of some code, or lists a call in its place.
func (w *walk) isCovered(ancestors []any) bool {
	return w.entered[innermostFunction(ancestors)] || slices.ContainsFunc(ancestors, func(node any) bool { return w.summarized[node] })
}

func (w *walk) agreesWithTrial() bool {
	if work := w.nodesExcept(w.section.Work, w.section.Acquisition); len(work) > 0 && w.entered[work[0].function()] {
		if seen := w.reached[work[0].expression]; seen.has(Refused) || !(seen.has(Under) || seen.has(Unplaced)) {
			return false
		}
	}
	return !slices.ContainsFunc(w.nodes(w.section.Refusal), func(site siteNode) bool {
		return w.reached[site.expression].only(Under)
	})
}

// placed returns the work in the functions that the walk has entered, by line.
func (w *walk) placed() (calls []Call) {
	// No path may lead to a call, as in a function that is only stored. It is listed all the same.
	for _, call := range w.calls {
		inEntered := slices.ContainsFunc(call.ancestors, func(node any) bool { return w.entered[node] })
		isMissed := w.isWork[call.CallExpression] && w.visits[call.CallExpression] == nil && inEntered
		if isMissed && !w.isFollowed(call) {
			w.visits[call.CallExpression] = &visit{sourceCall: call}
		}
	}

	visits := slices.SortedFunc(maps.Values(w.visits), func(a, b *visit) int {
		return cmp.Or(cmp.Compare(w.line(a), w.line(b)), cmp.Compare(a.LeftParenthesis, b.LeftParenthesis))
	})
	held := filter.All(visits, func(v *visit) bool { return v.stages.has(Under) && !v.relocks })
	for _, v := range visits {
		call := Call{Line: w.line(v), Offset: int(v.LeftParenthesis), Text: w.text(v.CallExpression), Stage: w.stage(v)}
		call.Unawaited = v.unawaited && !v.relocks
		call.Relocks = v.relocks
		call.OtherKey = v.otherKey
		if call.Stage == Refused && !v.relocks && (!v.stages.has(Under) || w.onlyRefusedMakes(v)) {
			call.Repeats = w.repeatedLine(v, held)
		}

		// The rest of the top-level code sets the program up, as app.listen() does.
		setsUp := v.holder == nil && v.unawaited && (call.Stage == Before || call.Stage == After)
		isFirstLock := v.relocks && call.Stage == Before
		if !setsUp && !isFirstLock && call.Line > 0 {
			calls = append(calls, call)
		}
	}
	return calls
}

// isFollowed reports whether other calls stand for a call: those of its function, or that of the function around it.
func (w *walk) isFollowed(call sourceCall) bool {
	for _, function := range slices.Backward(call.ancestors) {
		if w.entered[function] {
			break
		}
		if w.summarized[function] {
			return true
		}
	}
	return w.followed[call.CallExpression]
}

func (w *walk) line(v *visit) int { return cmp.Or(w.Line(v.Idx0()), w.Line(v.LeftParenthesis)) }

// stage returns the one stage that describes all the paths to a call. [Refused] also covers an error.
func (w *walk) stage(v *visit) Stage {
	seen := v.stages
	switch {
	case seen == 0 && w.onlyRefusedMakes(v): // as in if (!lock) ctx.throw(429)
		return Refused
	case seen == 0 || seen.has(Unplaced) || w.lost || w.steps > maxSteps:
		return Unplaced
	case seen.has(Refused) && (v.inHandler || w.onlyRefusedMakes(v)) && !v.beforeAttempt:
		return Refused
	case seen.only(Under) && !w.onlyRefusedMakes(v):
		return Under
	case seen.has(Under):
		return Unplaced
	case seen.only(Before) || v.beforeAttempt:
		return Before
	case seen.has(After):
		return After
	}
	return Refused
}

// onlyRefusedMakes reports whether a call is a part of a site in [Section.Refusal].
func (r *workReader) onlyRefusedMakes(v *visit) bool {
	return slices.ContainsFunc(r.nodes(r.section.Refusal), func(site siteNode) bool { return v.isIn(site.expression) })
}

// repeatedLine returns [Call.Repeats]. A call of the function that was passed to the lock, as in
// withLock(key, pay).catch(() => pay()), repeats that function's first call.
func (w *walk) repeatedLine(v *visit, held []*visit) int {
	isAwaited := func(v *visit) bool { return w.promises.isAwaited(v.sourceCall, innermostFunction(v.ancestors)) }
	if !isAwaited(v) {
		return 0
	}

	called := w.definition(v.Callee)
	for _, other := range held {
		isCallback := called != nil && called == other.holder
		if other != v && (isCallback || (isSameCall(v.CallExpression, other.CallExpression) && isAwaited(other))) {
			return w.line(other)
		}
	}
	return 0
}
