package drivergen

import (
	"cmp"
	"slices"

	"lockstep/server/checker/inlinelock"
	"lockstep/server/javascript/awaitsites"
	"lockstep/sim/trace"
)

// maxFruitlessTrials limits the trials that show no key, because each compiles the whole program. After
// this many, a file's other functions get only a brief search, and after twice as many they get none.
const maxFruitlessTrials = 14

// pollingTrialLength lets a rival that polls for a result reach its deadline.
const pollingTrialLength = trace.Time(2 * trace.Minute)

// inlineSearch adds the paths of inline locks to a plan. An inline lock is a part of a business function:
//
//	async function chargeInvoice(id) {
//	  if (!(await redis.set('lock:' + id, 1, 'NX', 'EX', 30))) return;
//	  await payments.charge(id);
//	  await redis.del('lock:' + id);
//	}
//
// Package inlinelock finds the key and the work in one function. inlineSearch chooses the functions and
// their surroundings, and turns each verdict into a path or a refusal.
type inlineSearch struct {
	*generator
	plan *Plan

	found     []*inlinelock.Result   // the locks that have a path, apart from pairs
	settled   []*awaitsites.Function // the functions that reached a key, so that their inner functions need no trial
	searched  []string               // the labels of the functions that have had a search
	checked   []string               // the labels of the functions whose lock has a path, so that their callers need none
	blocked   []string               // the labels of the functions that failed before they got to a key
	markers   []awaitsites.Place     // the commands whose key stays after successful work
	fruitless int                    // the trials that showed no key

	// These matter only if the file has no other lock. A function that does not release its key is
	// otherwise likely to be a part of that lock, and so is one that awaits no work.
	sparePaths    []*Result
	spareRefusals []*Refusal

	repeats map[string][]*Result // by function: the paths that were left out because another has their lock
}

func (g *generator) addInlinePaths(plan *Plan) error {
	s := &inlineSearch{generator: g, plan: plan, repeats: make(map[string][]*Result)}
	g.inline = s
	targets := g.inlineTargets()
	if err := s.searchAll(targets); err != nil {
		return err
	}
	if err := s.dropMarkers(); err != nil {
		return err
	}

	for _, t := range targets {
		if t.root != nil && slices.Contains(s.checked, t.function().Label) {
			g.inlined = append(g.inlined, t.root.ID)
		}
	}

	if len(plan.Paths) == 0 {
		plan.Paths = firstN(s.sparePaths, MaxPaths)
	}
	if len(plan.Paths)+len(plan.Refused) == 0 && len(s.spareRefusals) > 0 {
		plan.Refused = s.spareRefusals[:1]
	}
	return nil
}

// searchAll searches the targets in order, until the trials or the room for paths run out.
func (s *inlineSearch) searchAll(targets []inlineTarget) error {
	for _, t := range targets {
		if t.onlyCalls(s.checked) {
			s.checked = append(s.checked, t.function().Label)
			s.settled = append(s.settled, t.function())
			continue
		}

		exhausted := s.fruitless >= 2*maxFruitlessTrials
		if s.isNeedless(t) || exhausted && !t.function().Likely {
			continue
		}
		if !s.all && len(s.plan.Paths) > 0 {
			break
		}
		if exhausted && len(s.plan.Paths)+len(s.sparePaths) == 0 && len(s.spareRefusals) > 0 {
			break // what stopped the earlier functions says more than their number
		}
		if exhausted || s.full() {
			s.plan.Refused = append(s.plan.Refused, tooManyFunctions(t.title(), t.function().Line))
			break
		}

		s.searched = append(s.searched, t.function().Label)
		isPair, err := s.searchPair(t)
		if err != nil {
			return err
		}
		if isPair || s.full() {
			continue
		}
		if err := s.search(t); err != nil {
			return err
		}
	}
	return nil
}

// isNeedless reports whether the earlier searches leave nothing to learn from a target.
func (s *inlineSearch) isNeedless(t inlineTarget) bool {
	isSettled := func(f *awaitsites.Function) bool { return slices.Contains(s.settled, f) }
	isBlocked := func(f *awaitsites.Function) bool { return slices.Contains(s.blocked, f.Label) }

	covered := t.root != nil && s.covers(t.root) || slices.ContainsFunc(t.chain, isSettled)
	neverCreated := slices.ContainsFunc(t.creators(), isBlocked)

	// Top-level code that calls a lock has its own key and TTL, as any other caller does.
	onlyStartsOthers := t.isScript() && len(s.plan.Paths) > 0 && t.onlyCalls(s.searched)
	return covered || neverCreated || onlyStartsOthers
}

// search adds a path for each lock that a function holds, in turn or in different branches.
func (s *inlineSearch) search(t inlineTarget) error {
	w, r, err := s.firstLock(t)
	if err != nil {
		return err
	}

	isExtraScript := t.isScript() && len(s.plan.Paths) > 0
	next := inlinelock.Options{Semaphore: s.options.Permits > 0}
	for branches := t.function().Attempts - 1; ; branches-- {
		if next.Assumed != nil && (r.Verdict != inlinelock.Found || isSpare(r)) {
			return nil // the other branch has no lock that can be checked, which coverage will show
		}
		if isExtraScript && s.isInconclusive(w, r) {
			s.leaveScriptUnchecked()
			return nil
		}
		gotPath := s.addResult(t, w, r)
		if !gotPath || s.full() {
			return nil
		}

		switch {
		case len(r.Others) > 0:
			next.Except = append(next.Except, r.Key)
		case branches > 0 && r.OtherBranch != nil:
			next.Assumed = r.OtherBranch
		default:
			return nil
		}
		r, err = s.try(w, next)
		if err != nil {
			return err
		}
	}
}

// isInconclusive reports whether a search may have met a lock, but can neither check it nor show a flaw in it.
func (s *inlineSearch) isInconclusive(w *inlineWriter, r *inlinelock.Result) bool {
	switch r.Verdict {
	case inlinelock.Found:
		return isSpare(r) || s.mayBlameClient(w, r)
	case inlinelock.NoKey:
		return r.Error != ""
	case inlinelock.KeysDiffer:
		return false
	}
	return true
}

// leaveScriptUnchecked says that the top-level calls have no path. They may only demonstrate the lock, so
// the file's other paths keep their verdict.
func (s *inlineSearch) leaveScriptUnchecked() {
	var calls []inlinelock.Site
	for _, line := range s.outline.Demos {
		calls = append(calls, inlinelock.Site{File: trace.ProgramFile, Line: line})
	}
	if len(calls) == 0 {
		return
	}

	path := s.plan.Paths[0]
	unchecked := caveat("inline.assume.unchecked-script", "lines", lineList(calls...))
	path.Assumptions = append(path.Assumptions, unchecked)
	path.Caveats = append(path.Caveats, unchecked)
}

// isSpare reports whether a lock's path belongs in [inlineSearch.sparePaths].
func isSpare(r *inlinelock.Result) bool { return r.NoRelease || r.Choices.Before }

// addResult turns the result of one search into a path or a refusal, and reports whether it is a path.
func (s *inlineSearch) addResult(t inlineTarget, w *inlineWriter, r *inlinelock.Result) bool {
	if r.Verdict != inlinelock.NoKey {
		s.settled = append(s.settled, t.function())
		if t.function().Decorator {
			s.settled = append(s.settled, t.chain...)
		}
	}

	if r.Verdict != inlinelock.Found {
		if r.Verdict == inlinelock.NotALock && r.Stays {
			s.markers = append(s.markers, r.At)
		}
		s.refuse(t, r, w)
		return false
	}

	if s.mayBlameClient(w, r) {
		s.dropRefusal(t)
		s.plan.Refused = append(s.plan.Refused, &Refusal{
			Kind:   CannotDrive,
			File:   r.At.File,
			Line:   r.At.Line,
			Reason: text("inline.refuse.client", "function", t.title()),
			Source: w.driver(r.Choices),
		})
		return false
	}

	s.addPath(t, w, r)
	s.learned = cmp.Or(s.learned, &w.surroundings)
	s.dropRefusal(t)
	return true
}

// addPath adds the path of a lock, unless another function has led to the same command and work. The
// callers of one withLock() do that, so a caller that passes a shorter TTL still gets a path.
func (s *inlineSearch) addPath(t inlineTarget, w *inlineWriter, r *inlinelock.Result) {
	if isSpare(r) {
		s.sparePaths = append(s.sparePaths, s.path(t, r, w))
		return
	}

	isSameLock := func(other *inlinelock.Result) bool {
		expiresSooner := r.TTL < other.TTL && len(r.TTLSources) == 0
		return other.Choices.Work[0] == r.Choices.Work[0] && other.At == r.At && !expiresSooner
	}
	if !slices.ContainsFunc(s.found, isSameLock) {
		s.found = append(s.found, r)
		s.plan.Paths = append(s.plan.Paths, s.path(t, r, w))
	} else {
		s.repeats[t.function().Label] = append(s.repeats[t.function().Label], s.path(t, r, w))
	}
	s.checked = append(s.checked, t.function().Label)
	s.dropHelpers(t)
}

// full reports whether there is no room for another search.
func (s *inlineSearch) full() bool {
	return s.runs+inlinelock.MaxTrials >= MaxRuns || len(s.plan.Paths) >= MaxPaths
}

// try lets package inlinelock search a function with the drivers of one writer.
func (s *inlineSearch) try(w *inlineWriter, o inlinelock.Options) (*inlinelock.Result, error) {
	o.Script = w.statement == ""
	o.ReadWork = s.readWork
	play := func(c inlinelock.Choices, inspect func([]trace.Event)) error {
		until := trialLength
		if c.Polled != nil {
			until = pollingTrialLength
		}
		return s.play(s.files.WithDriver(w.driver(c)), until, inspect)
	}
	return inlinelock.Search(play, o)
}

// firstLock searches a function in the usual surroundings, and then in others until it finds a key.
// It returns the most telling result, and the writer that led to it.
func (s *inlineSearch) firstLock(t inlineTarget) (bestWriter *inlineWriter, best *inlinelock.Result, err error) {
	next := guess{surroundings: *cmp.Or(s.learned, &surroundings{client: s.clients[0]})}
	next.connect = true

	for round := 1; ; round++ {
		w := s.newInlineWriter(t, next)
		runsBefore := s.runs
		// Only the second round gets a full search. That round usually adds the start-up of a main program.
		r, err := s.try(w, inlinelock.Options{Semaphore: s.options.Permits > 0, Brief: round != 2})
		if err != nil {
			return nil, nil, err
		}

		if best == nil || r.Verdict != inlinelock.NoKey || (best.Error == "" && best.Verdict == inlinelock.NoKey) {
			bestWriter, best = w, r
		}
		if r.Verdict == inlinelock.NoKey {
			s.fruitless += s.runs - runsBefore
		}

		var more bool
		next, more = s.nextGuess(w, r, round)
		if !more || !s.deservesAnotherRound(t, r) {
			break
		}
	}

	if best.Verdict == inlinelock.NoKey && best.Error != "" {
		s.blocked = append(s.blocked, t.function().Label)
	}
	return bestWriter, best, nil
}

// deservesAnotherRound reports whether a function is worth a search in other surroundings.
func (s *inlineSearch) deservesAnotherRound(t inlineTarget, r *inlinelock.Result) bool {
	onlyCallsKnown := t.onlyCalls(slices.Concat(s.checked, s.blocked))
	promising := t.function().Likely && r.At.File != File && s.fruitless < maxFruitlessTrials && !onlyCallsKnown
	return (promising || r.Dropped) && !s.full()
}

// mayBlameClient reports whether a lock's flaw may come from the client that the driver gave it.
func (s *inlineSearch) mayBlameClient(w *inlineWriter, r *inlinelock.Result) bool {
	replacesClient := len(r.Choices.Clients) > 0 || w.plainClient || (w.usesClient && w.wrapsClient())
	if replacesClient {
		return r.Dropped || r.TTL <= 0
	}
	injected := len(s.code.clients(s.files)) == 0 && s.importsUnknownClient() // as for an injected service
	return r.Dropped && (w.usesClient || injected) && w.guess.client.guessed
}

// dropRefusal removes what the other searches said about a function that has work of its own.
func (s *inlineSearch) dropRefusal(t inlineTarget) {
	s.plan.Refused = slices.DeleteFunc(s.plan.Refused, t.isSubjectOf)
}

// isSubjectOf reports whether a refusal is about the target's function in the outline.
func (t inlineTarget) isSubjectOf(r *Refusal) bool { return t.root != nil && r.function == t.root.Name }

// dropHelpers removes the refusals of the functions that a path calls. Coverage lists any that it skips.
func (s *inlineSearch) dropHelpers(t inlineTarget) {
	s.plan.Refused = slices.DeleteFunc(s.plan.Refused, func(r *Refusal) bool {
		return r.Kind == Missing && r.function != "" && reaches(t.root, r.function)
	})
}

// refuse records why a search found no lock that can be checked, unless the plan has a better reason.
func (s *inlineSearch) refuse(t inlineTarget, r *inlinelock.Result, w *inlineWriter) {
	if r.Lacks != "" && s.hindered == nil {
		s.hindered = &Refusal{
			Kind:       Missing,
			File:       trace.ProgramFile,
			Line:       t.function().Line,
			Reason:     text("refuse.missing", "name", r.Lacks),
			BeforeLock: true,
		}
	}
	if r.Guard != nil && r.Verdict == inlinelock.NoKey && s.guarded == nil {
		reason := text("inline.refuse.guard", "function", t.title(), "line", lineList(*r.Guard))
		s.guarded = &Refusal{Kind: NoLock, File: r.Guard.File, Line: r.Guard.Line, Reason: reason}
	}
	if line := t.function().Looped; line > 0 && r.Verdict == inlinelock.NoKey && r.Error == "" && s.guarded == nil {
		reason := text("inline.refuse.loop", "function", t.title())
		s.guarded = &Refusal{Kind: CannotDrive, File: trace.ProgramFile, Line: line, Reason: reason, BeforeLock: true}
	}
	if r.Verdict == inlinelock.NoKey && (r.Error == "" || r.At.File == File) {
		return
	}

	lacksValue := slices.ContainsFunc(s.plan.Refused, func(other *Refusal) bool {
		return t.isSubjectOf(other) && other.Kind == Missing
	})
	if lacksValue && r.Verdict == inlinelock.Shared {
		return // without that value, the function may have got no further than its queue of waiters
	}
	if lacksValue && r.Verdict == inlinelock.Failed && namesAcquire(t.root.Name) {
		return // the missing value says more about an acquire function than the error that a stand-in led to
	}

	refusal := t.refusal(r, w)
	switch {
	case r.Verdict == inlinelock.NotALock || r.Verdict == inlinelock.Delegated:
		refusal.Kind = NoLock
		s.spareRefusals = append(s.spareRefusals, refusal)
	case r.Verdict == inlinelock.NoWork || r.Verdict == inlinelock.NoCall:
		refusal.Kind = NoWork
		s.insertSpareRefusal(refusal)
	case r.Verdict == inlinelock.NoKey || r.Verdict == inlinelock.Failed && r.IsData:
		s.insertSpareRefusal(refusal)
	default:
		s.replaceRefusal(t, refusal)
	}
}

// refusal returns the refusal that states a search's verdict.
func (t inlineTarget) refusal(r *inlinelock.Result, w *inlineWriter) *Refusal {
	key := string(r.Verdict)
	if r.Verdict == inlinelock.NoKey {
		key = string(inlinelock.Failed)
	} else if r.Verdict == inlinelock.Failed && r.Error == "" {
		key = "unfinished"
	}

	refusal := &Refusal{
		Kind:       CannotDrive,
		File:       r.At.File,
		Line:       r.At.Line,
		Reason:     text("inline.refuse."+key, "function", t.title(), "key", r.Key, "error", r.Error),
		BeforeLock: r.Verdict == inlinelock.NoKey && !t.function().Direct,
		KeysDiffer: r.Verdict == inlinelock.KeysDiffer,
	}
	if r.At.Line == 0 || r.At.File == File {
		refusal.File, refusal.Line = trace.ProgramFile, t.function().Line
	}
	if r.Verdict == inlinelock.NoWork && r.Guard != nil {
		refusal.Line = r.Guard.Line
		refusal.File = r.Guard.File
		refusal.Reason = text("inline.refuse.early-exit", "function", t.title(), "key", r.Key, "line", lineList(*r.Guard))
	}
	if len(r.Choices.Work) > 0 {
		refusal.Source = w.driver(r.Choices)
	}
	return refusal
}

// insertSpareRefusal keeps the spare refusals in the order CannotDrive, NoWork, NoLock. The likeliest
// function is searched first, so its problem stays ahead of those of its callers.
func (s *inlineSearch) insertSpareRefusal(refusal *Refusal) {
	i := slices.IndexFunc(s.spareRefusals, func(other *Refusal) bool {
		return other.Kind == NoLock || other.Kind == NoWork && refusal.Kind != NoWork
	})
	if i < 0 {
		i = len(s.spareRefusals)
	}
	s.spareRefusals = slices.Insert(s.spareRefusals, i, refusal)
}

// replaceRefusal puts a refusal in the plan, in place of what the other searches said about its function.
func (s *inlineSearch) replaceRefusal(t inlineTarget, refusal *Refusal) {
	onSameLine := func(other *Refusal) bool { return other.File == refusal.File && other.Line == refusal.Line }
	if slices.ContainsFunc(s.plan.Refused, onSameLine) {
		return
	}
	failsWithoutStandIns := func(c *candidate) bool { return c.acquire == t.root && c.missesGrant() }
	if t.root != nil && slices.ContainsFunc(s.tried, failsWithoutStandIns) {
		return
	}

	s.dropRefusal(t)
	s.plan.Refused = append(s.plan.Refused, refusal)
}
