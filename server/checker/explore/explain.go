package explore

import (
	"cmp"
	"slices"
	"strconv"

	"lockstep/sim/causality"
	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/web/text/narrate"
	"lockstep/web/text/phrase"
	"lockstep/web/text/verdict"
	"lockstep/web/text/words"
)

// Text describes the progress in one line.
func (p Progress) Text(c phrase.Catalog) string {
	key := "explore.searching"
	if p.Found {
		key = "explore.shrinking"
	}
	return c.Say(key, "runs", strconv.Itoa(p.Runs), "budget", strconv.Itoa(p.Budget))
}

// Title says whether the search found a failure or ran out of time, and in how many runs.
func Title(c phrase.Catalog, r *Result) string {
	key := "explore.none"
	switch {
	case r.Found:
		key = "explore.found"
	case r.Inconclusive:
		return c.Say("verdict.traffic.unproven")
	case r.TimedOut:
		key = "explore.cut-short"
	}
	if r.Runs == 1 {
		key += ".one"
	}
	return c.Say(key, "runs", strconv.Itoa(r.Runs))
}

// Explain returns sentences that give a failure's cause, its effect and whether the lock
// claims to prevent it. Without a failure, they say what was searched.
func Explain(c phrase.Catalog, r *Result) []string {
	if !r.Found {
		return explainScope(c, r)
	}
	c = words.ForRun(c, &r.Events[0])
	sentences := append([]string{explainPlan(c, r)}, explainEffect(c, r)...)
	sentences = slices.DeleteFunc(sentences, func(s string) bool { return s == "" })
	if !r.Minimal {
		sentences = append(sentences, c.Say("explore.not-minimal"))
	}
	return sentences
}

// explainEffect describes the violation that the goal names, or else the run's outcome
// as its verdict does. Sentences that do not apply are empty.
func explainEffect(c phrase.Catalog, r *Result) []string {
	if r.Events[0].HasTraffic() {
		return explainTrafficEffect(c, r)
	}
	claim := c.Say("explore.no-claim")
	if hasProgram(r.Events[0].Clients) {
		claim = explainProgramClaim(c, r)
	}

	if i := r.goalViolation(); i >= 0 {
		violation := &r.Events[i]
		if violation.Promised {
			claim = c.Say("explore.claim")
		}
		return []string{narrate.Rule(c, violation), explainCommandLine(c, r.Events[:i+1]), claim}
	}
	v := verdict.Judge(c, causality.Pointers(r.Events))
	acquired := explainAcquireLine(c, r.Events[:v.Seq+1])
	return []string{v.Headline, v.Why, acquired, explainReleaseLine(c, r.Events), cmp.Or(v.Promise, claim)}
}

// explainProgramClaim says how a program's failure relates to the lock check. It returns "" for a
// possible bug that needed none of the search's faults, which then cannot excuse it.
func explainProgramClaim(c phrase.Catalog, r *Result) string {
	switch {
	case isLeaseLimit(causality.Pointers(r.Events)):
		return c.Say("explore.program-limit")
	case len(r.plan.faults) > 0:
		return c.Say("explore.program-claim")
	}
	return ""
}

// goalViolation returns the index of the first violation of a rule that the goal names, or -1.
func (r *Result) goalViolation() int {
	if r.options.Goal == nil {
		return -1
	}
	return slices.IndexFunc(r.Events, func(e trace.Event) bool {
		return e.Kind == trace.Violation && slices.Contains(r.options.Goal.Rules(), e.Rule)
	})
}

// explainScope says what a search without a failure looked for, and what it could not check.
func explainScope(c phrase.Catalog, r *Result) []string {
	var kinds []string
	for _, verb := range r.options.Faults {
		kinds = append(kinds, c.Say("explore.kind."+verb.String()))
	}
	key := "explore.scope"
	if r.traffic {
		key += ".traffic"
	}
	if r.options.MaxFaults == 0 {
		key += ".timing"
	}
	scope := c.Say(key, "target", describeTarget(c, r), "faults", words.List(c, kinds), "max", strconv.Itoa(r.options.MaxFaults))

	return slices.Concat([]string{scope}, explainLimits(c, r), []string{c.Say("explore.no-proof")})
}

// describeTarget names the kind of failure that the search looked for.
func describeTarget(c phrase.Catalog, r *Result) string {
	if g := r.options.Goal; g != nil {
		if rules := g.Rules(); len(rules) == 1 && g.String() == "violated("+rules[0]+")" {
			return c.Say("explore.target.goal", "goal", c.Say("goal.violated."+rules[0]))
		}
		return g.String()
	}
	if r.traffic {
		return c.Say("explore.target.rules")
	}
	return c.Say("explore.target.damage")
}

// explainLimits gives the reasons for which the search may have missed a failure.
func explainLimits(c phrase.Catalog, r *Result) (sentences []string) {
	say := func(key string, args ...string) { sentences = append(sentences, c.Say(key, args...)) }

	if r.options.Goal == nil {
		if r.traffic && r.options.MaxFaults > 0 {
			say("explore.excused")
		} else if !r.wrote {
			say("explore.no-writes")
		}
	}

	if r.repeats {
		say("explore.first-rounds")
	} else if r.Incomplete > 0 {
		say("explore.incomplete", "n", strconv.Itoa(r.Incomplete))
	}

	if r.uncheckedNote != nil {
		say("explore.not-checked.noted", "n", strconv.Itoa(r.NotChecked), "runs", strconv.Itoa(r.Runs))
		sentences = append(sentences, narrate.Note(c, r.uncheckedNote))
	} else if r.NotChecked > 0 {
		say("explore.not-checked", "n", strconv.Itoa(r.NotChecked), "runs", strconv.Itoa(r.Runs))
	}

	if r.ProgramErrors > 0 {
		say("explore.errors", "n", strconv.Itoa(r.ProgramErrors))
	}
	return sentences
}

// explainPlan says in one sentence how the failing run differs from the base run.
func explainPlan(c phrase.Catalog, r *Result) string {
	if r.plan.empty() {
		return c.Say("explore.unchanged")
	}

	var clauses []string
	for i := range r.plan.faults {
		// Every fault has an event, unless the budget ran out during shrinking.
		if e := faultEvent(r.Events, &r.base, i); e != nil {
			clauses = append(clauses, describeFault(c, &r.plan.faults[i], r.Events[:e.Seq+1]))
		}
	}
	for _, s := range r.plan.starts {
		clauses = append(clauses, c.Say("explore.start", "who", s.client, "t", words.Span(c, trace.Duration(s.at))))
	}
	if r.plan.reseed != 0 || len(clauses) == 0 {
		clauses = append(clauses, c.Say("explore.seed", "n", strconv.FormatUint(r.Run.Seed, 10)))
	}

	changes := joinClauses(c, clauses)
	if len(r.plan.faults) == 0 {
		return c.Say("explore.cause.timing", "changes", changes)
	}
	return c.Say("explore.cause", "changes", changes)
}

// joinClauses joins one or more clauses into a list.
func joinClauses(c phrase.Catalog, clauses []string) string {
	joined := clauses[0]
	for i := 1; i < len(clauses); i++ {
		key := "explore.join"
		if i == len(clauses)-1 {
			key += ".last"
		}
		joined = c.Say(key, "a", joined, "b", clauses[i])
	}
	return joined
}

// describeFault describes the fault that took effect at the last event.
func describeFault(c phrase.Catalog, a *run.Action, events []trace.Event) string {
	key := "explore.fault." + a.Verb.String()
	size := *duration(a)
	args := []string{"who", a.Target, "when", describeMoment(c, a, events), "for", words.Span(c, max(size, -size))}
	switch {
	case a.Restart > 0:
		key += ".restart"
	case a.Jump < 0:
		key += ".back"
	case a.Rate != 0:
		key += ".rate"
		args = append(args, "rate", words.Ratio(a.Rate))
	case a.Verb == run.Partition:
		args = append(args, "a", words.List(c, a.Cut[0]), "b", words.List(c, a.Cut[1]))
	case a.Msg != "":
		m, _ := trace.ParseMsg(a.Msg)
		name := "explore.request"
		if m.Reply {
			name = "explore.reply"
		}
		args = append(args, "msg", c.Say(name, "who", string(m.Client), "step", m.Question().Step, "node", string(m.Node)))
	}
	return c.Say(key, args...)
}

// describeMoment says when a fault struck: by the event that triggered it if there are words for that,
// and otherwise by the time of the last event.
func describeMoment(c phrase.Catalog, a *run.Action, events []trace.Event) string {
	switch when := a.When; {
	case when == nil:
		return c.Say("explore.when.start")
	case when.Phase == trace.PhaseWrite:
		return c.Say("explore.when.write")
	case when.Kind == trace.Enter:
		return c.Say("explore.when.enter", "who", when.Who)
	case when.Kind == trace.Send && a.Of == run.OfClient && when.Node == a.Target:
		if m, ok := trace.ParseMsg(latest(events, when.Matches).Msg); ok {
			return c.Say("explore.when.reply", "node", when.Who, "step", m.Question().Step)
		}
	}
	return c.Say("explore.when.time", "t", words.Reading(c, trace.Local(events[len(events)-1].T)))
}
