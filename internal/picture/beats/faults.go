package beats

import (
	"slices"
	"strings"

	"lockstep/sim/trace"
	"lockstep/web/truth"
)

func (s *story) fault(e *trace.Event) {
	if e.Why != "" { // it had no effect
		return
	}
	text := say("fault." + e.What)
	switch e.What {
	case trace.WhatDelay, trace.WhatDuplicate, trace.WhatReject:
		s.messageFault(e.What, e.Msg)
		return
	case trace.WhatPartition:
		text = s.partition(e.Links)
	case trace.WhatClock:
		text = clockFault(e.Offset)
	case trace.WhatCrash, trace.WhatPause:
		s.forgot[e.Who] = s.ownerOfRemoved(trace.NodeID(e.Who), e.Keys)
		if c := s.st.Client(trace.ClientID(e.Who)); c != nil && c.Belief == nil && s.client(e.Who).open && truth.Count(s.st, c) > 0 {
			text.key += ".early"
		}
	}
	// A drop is told when the message is lost, and a command when it runs.
	if lengths[text.key] > 0 && !s.joinLast(text.key, e.Who) {
		if holder := s.uncopiedHolder(e); holder != "" {
			text = say("fault.crash.uncopied", "with", holder)
		}
		s.tell(Fault, e.Who, s.interrupt(e.Who), text)
	}
	if e.What == trace.WhatCrash {
		*s.client(e.Who) = client{releasing: s.holds(e.Who)} // the end of its session may release its lock
	}
}

// uncopiedHolder returns the holder whose key a primary had yet to send to any replica when it crashed, or "".
// A live session reads its replicas too seldom to know.
func (s *story) uncopiedHolder(crash *trace.Event) string {
	primary := s.st.Node(trace.NodeID(crash.Who))
	if s.live || crash.What != trace.WhatCrash || primary == nil || primary.Role != trace.RolePrimary {
		return ""
	}
	for _, key := range primary.Keys {
		c := s.owner(primary, key.Name)
		if c == nil || c.Belief == nil {
			continue
		}
		replicas, copied := 0, false
		for j := range s.st.Nodes {
			if n := &s.st.Nodes[j]; n.Follows == primary.ID && !n.Down {
				replicas++
				copied = copied || (n.Key(key.Name) != nil && n.Key(key.Name).Value == key.Value)
			}
		}
		if replicas > 0 && !copied && !s.isReplicating(crash.Who, key.Name) {
			return string(c.ID)
		}
	}
	return ""
}

// isReplicating reports whether a primary's latest copy of a key is on its way, and so may still arrive.
func (s *story) isReplicating(primary, key string) bool {
	for _, e := range slices.Backward(s.events[:s.index]) {
		if e.Kind == trace.Send && e.Purpose == trace.ToReplicate && e.From == primary && slices.Contains(e.Cmd, key) {
			return e.Arrive >= s.events[s.index].T
		}
	}
	return false
}

// joinLast adds a machine to the last beat if that says the same of others, in the same instant or
// among the same readings of a live session. It reports whether it did.
func (s *story) joinLast(key, who string) bool {
	if len(s.beats) == 0 || lengths[key+".several"] == 0 {
		return false
	}
	last := &s.beats[len(s.beats)-1]
	together := s.events[last.Event].T == s.events[s.index].T || s.live && s.onlyReadingsSince(last.Event)
	if strings.TrimSuffix(last.Result.key, ".several") != key || !together {
		return false
	}
	last.Result = say(key+".several", "who", last.Result.args[1]+listSeparator+s.name(who))
	return true
}

func clockFault(jump trace.Duration) Sentence {
	switch {
	case jump > 0:
		return say("fault.clock.ahead").lasting(jump)
	case jump < 0:
		return say("fault.clock.back").lasting(-jump)
	}
	return say("fault.clock")
}

// partition names the smaller side of a cut, and the other side if that is small too.
func (s *story) partition(links []string) Sentence {
	if len(links) == 0 {
		return Sentence{}
	}
	var near, far []string
	a, b, _ := trace.ParseLink(links[0])
	for _, link := range links {
		from, to, _ := trace.ParseLink(link)
		if to == b && !slices.Contains(near, s.name(from)) {
			near = append(near, s.name(from))
		}
		if from == a && !slices.Contains(far, s.name(to)) {
			far = append(far, s.name(to))
		}
	}
	if len(near) > len(far) {
		near, far = far, near
	}
	if len(far) > 2 {
		return say("fault.partition", "near", strings.Join(near, listSeparator))
	}
	return say("fault.partition.from", "near", strings.Join(near, listSeparator), "far", strings.Join(far, listSeparator))
}

func (s *story) messageFault(what, msg string) {
	i := s.sent(msg)
	if i < 0 {
		return
	}
	m, noun := s.events[i], "request"
	owner := m.From
	switch {
	case len(m.Cmd) == 0:
		noun, owner = "reply", m.To
	case m.Purpose == trace.ToWrite, m.Purpose == trace.ToExtend, m.Purpose == trace.ToRelease:
		noun = string(m.Purpose)
	}
	text := say("message."+what, "to", s.name(m.To))
	text.message = "beat.noun." + noun
	s.tell(Fault, m.From, s.interrupt(owner), text)
}

func (s *story) heal(e *trace.Event) {
	text := say("heal." + e.What)
	switch {
	case e.Why != "" || !s.anyActive():
		return
	case e.Who == "":
		text = say("heal.network")
	case e.What == trace.WhatRestart && s.holds(s.forgot[e.Who]):
		text = say("heal.restart.without", "with", s.forgot[e.Who])
	}
	// An end without a phrase, such as that of a stall, is not told.
	if lengths[text.key] > 0 && !s.joinLast(text.key, e.Who) {
		s.tell(Healed, e.Who, lead{}, text)
	}
}
