package timechart

import (
	"cmp"
	"slices"
	"strings"

	"lockstep/sim/trace"
	"lockstep/web/text/words"
)

// Describe returns the text alternative of the story: what has happened in each run, in order. The
// last run is described up to time t.
func (s *Story) Describe(t trace.Time) string {
	s.read()
	var sentences []string
	for i, p := range s.panels {
		now := p.end
		if i == len(s.panels)-1 {
			now = min(t, now)
		}
		sentences = append(sentences, p.sentences(now)...)
	}
	return strings.Join(sentences, " ")
}

// sentences describes the panel up to now.
func (p *storyPanel) sentences(now trace.Time) (sentences []string) {
	if p.title != "" {
		sentences = append(sentences, p.say("story.sentence", "what", p.title))
	}
	for _, f := range p.facts(now) {
		if f.from <= now {
			sentences = append(sentences, p.sentence(f, now))
		}
	}
	if now == p.end {
		sentences = append(sentences, p.say("story.sentence", "what", p.outcome[0]))
	}
	return sentences
}

// A fact is something that a story's description mentions. It is an instant unless to is later than from.
type fact struct {
	from, to trace.Time
	what     string
}

// facts returns what the panel shows, in order of time, without the causes that are unknown as yet.
// At one instant, a fault comes after the work that it meets, and before its effects.
func (p *storyPanel) facts(now trace.Time) []fact {
	var facts, effects []fact
	for _, b := range p.bars {
		if len(b.texts) == 0 {
			continue
		}
		f := fact{b.from, b.to, cmp.Or(b.described, p.named(b.row, b.texts[0]))}
		if b.style == keyBar || b.style == workBar {
			facts = append(facts, f)
		} else {
			effects = append(effects, f)
		}
	}
	causes := slices.Clone(p.causes)
	sortStable(causes, func(a, b cause) int { return cmp.Compare(a.priority, b.priority) })
	for _, c := range causes {
		if c.knownAt <= now {
			facts = append(facts, fact{c.at, c.knownAt, cmp.Or(c.described, c.texts[0])})
		}
	}
	facts = append(facts, effects...)

	for _, o := range p.overlaps {
		facts = append(facts, fact{o.from, o.to, p.words.Say("scene.two-believe")})
	}
	if u := p.unlocked; u != nil {
		facts = append(facts, fact{u.from, u.to, p.unlockedText()})
	}
	for _, w := range p.writes {
		facts = append(facts, fact{w.at, w.at, p.named(w.row, cmp.Or(w.described, w.texts[0]))})
	}

	sortStable(facts, func(a, b fact) int { return cmp.Compare(a.from, b.from) })
	return facts
}

// sentence states a fact with its time. A period that has not ended by now is described by its start.
func (p *storyPanel) sentence(f fact, now trace.Time) string {
	start := words.RoundedTime(p.words, f.from)
	if f.to > now {
		return p.say("story.since", "from", start, "what", f.what)
	}
	if end := words.RoundedTime(p.words, f.to); f.to > f.from && end != start {
		return p.say("story.during", "from", start, "to", end, "what", f.what)
	}
	return p.say("story.at", "time", start, "what", f.what)
}

// Describe returns the text alternative of the picture at time t: each row with what has happened
// on it, including the labels that found no room.
func (v *View) Describe(t trace.Time) string {
	t, _ = v.playhead(t)
	if v.Other == nil {
		return v.Chart.describe(t)
	}
	return v.Labels[0] + ". " + v.Chart.describe(t) + v.Labels[1] + ". " + v.Other.describe(t)
}

func (c *Chart) describe(now trace.Time) string {
	var b strings.Builder
	for i := range c.rows {
		if facts := c.rowFacts(i, now); len(facts) > 0 {
			b.WriteString(c.describedName(&c.rows[i]) + ": " + strings.Join(facts, ", ") + ". ")
		}
	}
	return b.String()
}

func (c *Chart) describedName(r *row) string {
	switch {
	case r.piled:
		return c.words.Say("scene.title.load")
	case r.who == nobody && len(r.names) > 0:
		return r.names[0]
	}
	return r.id
}

// rowFacts lists the latest bars and chips of a row, and then its notes. It skips long and repeated texts.
func (c *Chart) rowFacts(row int, now trace.Time) (facts []string) {
	const maxBarsAndChips, maxLength = 12, 80
	add := func(text string) {
		if len(text) <= maxLength && (len(facts) == 0 || facts[len(facts)-1] != text) {
			facts = append(facts, text)
		}
	}

	for i := range c.bars {
		if b := &c.bars[i]; b.row == row && max(b.from, b.knownAt) <= now && b.hasLabel() {
			add(c.describeBar(b))
		}
	}
	for _, m := range c.marks {
		if m.row == row && m.at <= now && m.text != "" {
			add(m.text)
		}
	}
	facts = facts[max(len(facts)-maxBarsAndChips, 0):]

	for _, n := range c.notes {
		if n.row == row && n.knownAt <= now {
			add(n.texts[0])
		}
	}
	if c.rows[row].counter {
		add(c.plural("limit", c.frame.limit))
	}
	if c.rows[row].piled {
		add(c.summary(now))
	}
	return facts
}

func (c *Chart) describeBar(b *bar) string {
	var parts []string
	for _, who := range b.badges[:len(b.badges)-b.struck] {
		parts = append(parts, string(c.start.Clients[who].ID))
	}
	if len(b.texts) > 0 {
		parts = append(parts, b.texts[0])
	}
	return c.say("since", "what", strings.Join(parts, " "), "time", c.duration(trace.Duration(b.from)))
}
