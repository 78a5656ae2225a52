package timechart

import (
	"slices"

	"lockstep/sim/filter"
	"lockstep/sim/trace"
	"lockstep/web/picture/draw"
	"lockstep/web/picture/labels"
)

// crashAfter returns the time of a machine's next crash after e, or never.
func (c *Chart) crashAfter(e *trace.Event, who string) trace.Time {
	return timeOf(filter.First(c.crashes, func(crash *trace.Event) bool { return crash.Seq > e.Seq && crash.Who == who }))
}

func isRestart(e *trace.Event) bool {
	return e.What == trace.WhatRestart || (e.Kind == trace.Heal && e.What == trace.WhatCrash)
}

// readFaults draws the faults on the rows that rowsOf returns for a machine.
func (c *Chart) readFaults(rowsOf func(machine string) []int) {
	for _, e := range c.events {
		switch {
		case e.Kind == trace.Fault && e.Why == "":
			for i, row := range rowsOf(e.Who) {
				c.readFault(e, row, i == 0)
			}
			c.readLinkFault(e, rowsOf)
		case e.Kind == trace.Promote:
			for _, row := range rowsOf(string(e.Node)) {
				c.addMark(row, nobody, e.T, stopMark, "")
				c.addNote(row, e.T, plain, c.say("promoted")).causal = true
				c.addMoment("promote", row, e.T)
			}
		case e.Kind == trace.Failure:
			for _, row := range rowsOf(e.Who) {
				c.addMark(row, nobody, e.T, stopMark, "")
				c.addNote(row, e.T, warning, c.say("program-error"))
				c.addMoment("failure", row, e.T)
			}
		}
	}
}

// readFault draws a machine's fault on one of its rows. Only the first row gets the label.
func (c *Chart) readFault(e *trace.Event, row int, labeled bool) {
	switch e.What {
	case trace.WhatPause, trace.WhatStall:
		c.addPause(e, row)
		return
	case trace.WhatCrash:
		c.addDowntime(e, row, labeled)
	}

	text, ok := c.faultLabel(e)
	if !ok || !labeled {
		return
	}
	texts := []string{text}
	if short := c.say("crash"); e.What == trace.WhatCrash && short != text && c.rows[row].narrow {
		texts = append(texts, short)
	}
	if hasMoment(e) {
		c.addMark(row, nobody, e.T, faultMark, "")
	}
	c.addNote(row, e.T, fault, texts...).event = e
	c.addMoment("fault", row, e.T)
}

// hasMoment reports whether a fault happens at some time. A clock that is wrong from the start does not.
func hasMoment(e *trace.Event) bool { return e.What != trace.WhatClock || e.T > 0 }

// faultLabel returns the label of a machine's fault, and reports whether it has one. A pause has a bar instead.
func (c *Chart) faultLabel(e *trace.Event) (text string, ok bool) {
	switch e.What {
	case trace.WhatCrash:
		if e.Data == trace.SignalTerm {
			return "", false // the signal has its own label
		}
		gone := func(k trace.Key) bool { return k.PTTL == trace.Gone }
		if e.Data == trace.DataLose || slices.ContainsFunc(e.Keys, gone) {
			return c.say("crash.empty"), true
		}
		return c.say("crash"), true
	case trace.WhatTerminate:
		if c.crashAfter(e, e.Who) == e.T {
			return c.say("sigterm.dies"), true
		}
		return c.faultName(e), true
	case trace.WhatClock:
		return c.clockLabel(e)
	case trace.WhatFlush, trace.WhatEvict, trace.WhatFailover:
		return c.faultName(e), true
	}
	return "", false
}

// faultName names a fault of a machine. It has no name for a fault of a clock, a link or a message.
func (c *Chart) faultName(e *trace.Event) string {
	return c.words.Say(labels.FaultKey(c.start, e.What))
}

func (c *Chart) clockLabel(e *trace.Event) (text string, ok bool) {
	const trueRate = 1_000_000 // in parts per million
	switch drift := e.Rate - trueRate; {
	case e.Offset != 0 && e.T > 0:
		return c.say("clock.jumps", "time", draw.FormatOffset(e.Offset)), true
	case e.Offset != 0:
		return c.words.Say("scene.clock-off", "time", draw.FormatOffset(e.Offset)), true
	case e.Rate == 0 || drift == 0:
		return "", false
	case drift > 0:
		return c.say("clock.fast", "n", trace.Decimal(drift, 4)), true
	default:
		return c.say("clock.slow", "n", trace.Decimal(-drift, 4)), true
	}
}

// addPause draws a pause or a stall, until it ends or its machine crashes.
func (c *Chart) addPause(e *trace.Event, row int) *bar {
	end := e.T.Add(e.Lasts)
	texts := []string{c.faultName(e) + " " + c.duration(e.Lasts), c.duration(e.Lasts)}
	if e.Lasts <= 0 { // a real process stays paused until it is resumed
		end = timeOf(c.next(e, func(next *trace.Event) bool { return next.Kind == trace.Heal && next.Who == e.Who }))
		texts = []string{c.faultName(e)}
	}
	end = min(end, c.crashAfter(e, e.Who))

	c.addMoment("fault", row, e.T)
	c.addMoment("resume", row, end)
	b := c.addBar(row, c.rows[row].who, e.T, end, pauseBar, texts...)
	b.slow = e.What == trace.WhatStall
	b.fault = e
	return b
}

// addDowntime draws the period from a crash to the restart.
func (c *Chart) addDowntime(crash *trace.Event, row int, labeled bool) {
	restart := timeOf(c.next(crash, func(e *trace.Event) bool { return e.Who == crash.Who && e.Why == "" && isRestart(e) }))
	who := c.rows[row].who
	if who == nobody { // a node that is down shows no keys
		c.interrupt(row, crash.T, restart)
	}
	c.addBar(row, who, crash.T, restart, downBar)
	c.addMoment("restart", row, restart).optional = true

	if restart != never && labeled && who == nobody && !c.rows[row].narrow && c.pile == nil {
		n := c.addNote(row, restart, plain, c.say("restarts.node"))
		n.causal = true
		n.below = true // the crash is named above
	}
}

// interrupt removes a period from the bars of a row, and splits a bar that spans it.
func (c *Chart) interrupt(row int, from, to trace.Time) {
	for i, b := range c.bars {
		if b.row != row || b.to <= from || b.from >= to {
			continue
		}
		if b.from < from {
			c.bars[i].to = from
		} else {
			c.bars[i] = bar{row: row} // without a style, it is not drawn
		}
		if b.to > to {
			b.from = to
			c.bars = append(c.bars, b)
		}
	}
}

// readLinkFault marks a duplicated message on its sender, and a partition on the nodes that it cuts
// off, or else on the clients.
func (c *Chart) readLinkFault(e *trace.Event, rowsOf func(string) []int) {
	var marked []int
	mark := func(machine string, texts ...string) {
		for _, row := range rowsOf(machine) {
			if slices.Contains(marked, row) {
				continue
			}
			marked = append(marked, row)
			c.addMark(row, nobody, e.T, faultMark, "")
			n := c.addNote(row, e.T, fault, texts...)
			n.inRow = true
			n.event = e
			n.aside = c.rows[row].narrow && (len(marked) > 1 || !c.withheldKey(e)) // the fault is at most one step
		}
	}

	switch e.What {
	case trace.WhatDuplicate:
		if send := c.history.Send(e.Msg); send != nil {
			mark(send.From, c.say("duplicated"))
		}
	case trace.WhatPartition:
		for i, link := range e.Links {
			from, to, _ := trace.ParseLink(link)
			if c.client(to) != nobody {
				from, to = to, from
			}
			if i == 0 || c.client(from) != nobody {
				mark(to, c.words.Say("space.cut", "who", from), c.say("cut-off"))
			}
		}
	}
}
