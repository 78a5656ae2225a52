package timechart

import (
	"slices"

	"lockstep/sim/trace"
	"lockstep/web/picture/labels"
	"lockstep/web/playground/shop"
)

// readWrites labels each write with its result, and sums up the resource, in the words of its box.
// A rejected read counts as a write.
func (p *storyPanel) readWrites() {
	var st trace.State
	lastRead := map[string]string{} // by client
	for _, e := range p.events {
		st.Apply(e)
		if e.Kind != trace.Write && e.Kind != trace.Read {
			continue
		}
		if e.Kind == trace.Read && e.OK {
			lastRead[e.Who] = e.Value
			p.readOutdatedRead(e)
		} else if row := p.clientRow(e.Who); row >= 0 && e.T >= p.frame.From {
			p.readTransit(e, row)
			p.writes = append(p.writes, p.resultOf(e, &st, lastRead[e.Who]))
		}
	}

	outcome := labels.OutcomeOf(&st, &st.Resources[0])
	for i := range p.writes {
		w := &p.writes[i]
		for _, receipt := range outcome.Receipts {
			if receipt.Event.Seq == w.event.Seq && receipt.Result == labels.WriteOverwritten {
				w.described = p.say("story.overwritten", "what", w.texts[0])
				w.texts = []string{p.words.Say(receipt.Label)}
				w.harmful = p.end
			}
		}
	}
	if st.Resources[0].Kind == "stock" {
		p.markDoubleSales()
	}

	harmed := slices.ContainsFunc(p.writes, func(w write) bool { return w.harmful != never })
	p.guarded = outcome.Blocked != nil && !harmed
	if shop.Is(p.start) {
		p.sumUpStock(&st)
		return
	}
	p.outcome = []string{outcome.Headline.In(p.words)}
	if outcome.Damaged {
		p.tone = bad
	}
}

// markDoubleSales marks two sales of the same item as harmful, from the later one on.
func (p *storyPanel) markDoubleSales() {
	for i := range p.writes {
		w := &p.writes[i]
		for _, other := range p.writes {
			a, b := w.event, other.event
			if a != b && shop.IsSale(a) && shop.IsSale(b) && a.Base == b.Base {
				w.harmful = max(a.T, b.T)
			}
		}
	}
}

func (p *storyPanel) sumUpStock(st *trace.State) {
	stock := shop.StockOf(st)
	p.outcome = []string{p.say("story.sum", stock.Args()...)}
	if stock.Damaged() {
		p.outcome = slices.Insert(p.outcome, 0, p.say("story.sum.wrong", stock.Args()...))
		p.tone = bad
	}
}

// resultOf labels the request e, which is the last event in st. read is the value that its client has read.
func (p *storyPanel) resultOf(e *trace.Event, st *trace.State, read string) write {
	r := &st.Resources[0]
	receipts := labels.OutcomeOf(st, r).Receipts
	receipt := receipts[len(receipts)-1]
	label := p.words.Say(receipt.Label)

	w := write{event: e, row: p.clientRow(e.Who), at: e.T, harmful: never}
	switch {
	case e.Why == trace.WhySoldOut:
		w.blocked = true
		w.texts = []string{p.words.Say("scene.update", "rows", label), label}
	case receipt.Result == labels.WriteBlocked:
		w.blocked = true
		w.texts = []string{p.with(label, labels.BlockReason(e, r).In(p.words)), label}
	case r.Guard == trace.GuardConditionalUpdate:
		w.texts = []string{p.words.Say("scene.update", "rows", label), label}
	case r.Kind == "stock" && read != "":
		args := []string{"from", read, "to", e.Value}
		w.texts = []string{p.words.Say("scene.sold", args...), p.words.Say("scene.sold.short", args...)}
	default:
		w.texts = []string{label}
	}

	if receipt.Result == labels.WriteExcess || (shop.Is(p.start) && shop.IsSale(e) && shop.Overwrites(e)) {
		w.harmful = e.T
	}
	return w
}

// readOutdatedRead labels a read that misses another client's write, because that write is still on its way
// and arrives before the reader's own. The labels of a stock's writes say so themselves.
func (p *storyPanel) readOutdatedRead(e *trace.Event) {
	row := p.clientRow(e.Who)
	other := p.next(e, func(w *trace.Event) bool { return w.Kind == trace.Write && (w.OK || w.Who == e.Who) })
	if row < 0 || other == nil || other.Who == e.Who || p.start.Resources[0].Kind == "stock" {
		return
	}
	if sent := p.history.Send(other.Msg); sent != nil && sent.Seq < e.Seq {
		p.addCause(e.T, plain, effect, p.say("story.reads", "who", e.Who)).who = p.rows[row].who
	}
}

// readTransit draws the time that a delayed write spends in the network, up to its client's next work.
func (p *storyPanel) readTransit(e *trace.Event, row int) {
	send := p.history.Send(e.Msg)
	if send == nil || e.T.Sub(send.T) < trace.Second {
		return
	}
	next := p.next(send, func(next *trace.Event) bool {
		return next.Kind == trace.Send && next.From == e.Who && next.Purpose == trace.ToAcquire
	})
	end := min(e.T, timeOf(next))
	p.addBar(row, p.rows[row].who, send.T, end, transitBar, p.say("in-transit"), p.say("in-transit.short"))
}
