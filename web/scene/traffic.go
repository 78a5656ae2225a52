package scene

import (
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/admission"
	"lockstep/sim/trace"
	"lockstep/web/draw"
	"lockstep/web/thing"
)

// The race picture (DetailRace) is chosen if a run has at most fewRequests requests, or at
// most manyRequests if its rules concern individual requests.
const (
	fewRequests  = 12
	manyRequests = 100
)

// ViewOf returns the picture that suits a run with traffic, given its start event.
func ViewOf(start *trace.Event) Detail {
	aboutOrder := start.Declared(trace.RuleStaleRead) != nil || start.Declared(trace.RuleLostMessage) != nil ||
		start.Declared(trace.RuleDuplicateEffect) != nil
	if start.Count <= fewRequests || aboutOrder && start.Count <= manyRequests {
		return DetailRace
	}
	return DetailLoad
}

// trafficView draws a run with traffic, in the sizes and style of the simple view.
type trafficView struct {
	simpleView
	start *trace.Event
}

func (d *drawing) drawTraffic() {
	v := trafficView{simpleView{drawing: d, wide: d.o.Layout == Stage}, d.st.History[0]}
	view := d.o.Detail
	if !view.Traffic() {
		view = ViewOf(v.start)
	}
	d.o.Detail = DetailKeys
	v.plan.w, v.plan.h, v.Class = simpleNarrow, simpleHeight, "scene-simple"
	if v.wide {
		v.plan.w, v.Class = simpleWide, "scene-simple scene-wide"
	}
	v.Class += " scene-" + string(view)
	v.Label = d.o.Words.Say("scene.title." + string(view))
	if view == DetailLoad {
		v.drawLoad()
	} else {
		v.drawRace()
	}
	v.Width, v.Height, v.Small = int(v.plan.w/px), int(v.plan.h/px), 13*px
}

// text translates a phrase of the traffic pictures.
func (v *trafficView) text(key string, args ...string) string {
	return v.o.Words.Say("scene.traffic."+key, args...)
}

// counted translates a phrase with the count n. If n is 1, it uses the phrase's ".one" form if
// that exists.
func (v *trafficView) counted(key string, n int) string {
	if n == 1 && v.o.Words.Has("scene.traffic."+key+".one") {
		key += ".one"
	}
	return v.text(key, "n", strconv.Itoa(n))
}

// write draws text, truncated to maxWidth.
func (v *trafficView) write(class string, x, y, maxWidth unit, text string) {
	v.label(class, x, y, v.truncate(class, maxWidth, text))
}

// summary joins as many of the parts as fit in maxWidth.
func (v *trafficView) summary(class string, maxWidth unit, parts []string) string {
	for len(parts) > 1 && v.width(class, strings.Join(parts, " · ")) > maxWidth {
		parts = parts[:len(parts)-1]
	}
	return v.truncate(class, maxWidth, strings.Join(parts, " · "))
}

// sentence joins the parts that are not empty for a screen reader.
func sentence(subject string, parts ...string) string {
	parts = slices.DeleteFunc(slices.Clone(parts), func(part string) bool { return part == "" })
	return subject + ": " + strings.Join(parts, ", ")
}

// violation returns the last violation that matches, or nil.
func violation(s *trace.State, match func(*trace.Event) bool) *trace.Event {
	for i := len(s.Broken) - 1; i >= 0; i-- {
		if match(&s.Broken[i]) {
			return &s.Broken[i]
		}
	}
	return nil
}

func violated(s *trace.State, rules ...string) bool {
	return violation(s, func(e *trace.Event) bool { return slices.Contains(rules, e.Rule) }) != nil
}

// violatedRules names the rules that s has violated so far.
func (v *trafficView) violatedRules(s *trace.State) (names []string) {
	for _, rule := range trace.TrafficRules {
		if violated(s, rule) {
			names = append(names, v.o.Words.Say("scene."+rule))
		}
	}
	return names
}

func limitsCalls(start *trace.Event) bool {
	return start.Declared(trace.RuleOverLimit) != nil || start.Declared(trace.RuleUnderLimit) != nil
}

// firstQueries returns the first query that each request caused, by request number. For a call, that
// is the query that admitted it.
func firstQueries(s *trace.State) []*trace.Event {
	first := make([]*trace.Event, len(s.Requests)+1)
	for _, q := range queriesOf(s) {
		if n := q.Query.Request; n > 0 && n < len(first) && first[n] == nil {
			first[n] = q.Query
		}
	}
	if slices.ContainsFunc(s.Requests, func(r trace.RequestState) bool { return r.Answer != nil && r.Answer.Msg != "" }) {
		for _, c := range admission.Of(s.History).Calls { // some call waited for a query that other code sent
			first[c.Arrival.Request] = c.Query
		}
	}
	return first
}

func queriesOf(s *trace.State) []trace.QueryState {
	if table := s.Table(); table != nil {
		return table.Queries
	}
	return nil
}

// admissions returns texts with the numbers of calls that a limiter admitted and refused.
func (v *trafficView) admissions(s *trace.State) []string {
	admitted, refused, first := 0, 0, firstQueries(s)
	for i, r := range s.Requests {
		switch {
		case r.Request.Op != trace.OpCall:
		case first[i+1] != nil:
			admitted++
		case r.Answer != nil:
			refused++
		}
	}
	return []string{v.counted("admitted", admitted), v.counted("refused", refused)}
}

// machine is a client, a node or the table: where it is drawn, and its text alternative.
type machine struct {
	thing thing.Thing
	at    box
	about string
}

// announce writes the picture's text alternative. An interactive picture gets a labelled hit
// target for each machine. Any other gets one description that ends with the notes.
func (v *trafficView) announce(machines []machine, notes []string) {
	if !v.o.Hands {
		v.BeginDescription()
		for _, m := range machines {
			v.Escape(m.about + ". ")
		}
		for _, note := range notes {
			v.Escape(note + ". ")
		}
		v.EndDescription()
		return
	}
	for _, m := range machines {
		v.Begin("target", m.thing.String(), v.withSelection(m.thing, "target"), m.at.X, m.at.Y)
		v.OpenHit(m.thing.String(), cardHitBox(m.at.W, m.at.H), 14*px)
		v.Escape(m.about)
		v.CloseHit()
		v.End()
	}
}

// tableFault returns the fault that affects the table.
func (v *trafficView) tableFault(table *trace.TableState) string {
	if table.Down {
		return v.o.Words.Say("scene.crashed")
	}
	return ""
}

// faultText translates a fault, which may be none.
func (v *trafficView) faultText(fault wording) string {
	if fault.key == "" {
		return ""
	}
	return v.translate(fault)
}

// smallBadge draws the badge of the client with that name, if there is one.
func (v *trafficView) smallBadge(name string, x, y unit) {
	if who := v.owner(name); who.Index >= 0 {
		v.group(who.Class)
		v.Badge(&who, x, y, draw.Small, false)
		v.S("</g>")
	}
}
