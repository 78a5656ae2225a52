package labels

import (
	"slices"
	"strconv"
	"strings"

	"lockstep/sim/trace"
	"lockstep/web/playground/shop"
)

// Outcome is what has happened to a resource so far. Both views draw it.
type Outcome struct {
	Headline Text // "charged twice", "sold 2 of 1"
	Damaged  bool
	Receipts []Receipt
	Blocked  *trace.Event // the latest request that the guard stopped
}

// Receipt is one write that reached a resource, or a read that its guard rejected.
type Receipt struct {
	Event  *trace.Event
	Result WriteResult
	Label  string // phrase key
}

// WriteResult is the effect of a write. Its value is also its CSS class.
type WriteResult string

const (
	WriteApplied     WriteResult = "applied"
	WriteExcess      WriteResult = "excess" // a second charge, a sale beyond the stock, or a stale write that passed the fence
	WriteOverwritten WriteResult = "overwritten"
	WriteBlocked     WriteResult = "blocked"
)

// Chargeable reports whether r is an invoice or a card payment.
func Chargeable(r *trace.ResourceState) bool { return r.Kind == "ledger" || r.Kind == "provider" }

// IgnoresTokens reports whether r is a provider that has received a fencing token.
func IgnoresTokens(r *trace.ResourceState) bool { return r.Kind == "provider" && r.Fence > 0 }

// OutcomeOf sums up the requests that have reached r. Two accepted charges of one invoice, for example,
// give the receipts "charged" and "charged again", and the headline "charged twice".
func OutcomeOf(st *trace.State, r *trace.ResourceState) Outcome {
	var o Outcome
	var writes tally
	stock := initialStock(st, r)
	for _, e := range st.History {
		if e.Resource != r.ID || !hasReceipt(e) {
			continue
		}

		receipt := receiptOf(e, r, stock)
		if r.Kind == trace.ResourceCron && receipt.Result != WriteBlocked {
			receipt = cronReceipt(o.Receipts, e)
		}
		if r.Guard == trace.GuardConditionalUpdate && receipt.Result != WriteBlocked {
			receipt = updateReceipt(o.Receipts, e)
		}
		if receipt.Result == WriteApplied && passedFence(st, r, e) {
			receipt = Receipt{e, WriteExcess, "scene.receipt.stale"}
			writes.stale = true
		}
		o.Receipts = append(o.Receipts, receipt)

		if receipt.Result == WriteBlocked {
			o.Blocked = e
		} else {
			writes.add(receipt)
		}
	}

	if st.Driven() {
		return o.withHolders(st, r, writes.damaged)
	}

	// A lost update can sell an item twice although every receipt is in order. A shop shows its sum instead.
	salesLookFine := r.Kind == "stock" && writes.accepted > 0 && !writes.damaged
	if salesLookFine && !shop.In(st) && lostUpdate(st, r) {
		o.Headline = Say("scene.outcome.sold-twice")
		o.Damaged = true
		return o
	}
	o.Headline = writes.headline(r, stock)
	o.Damaged = writes.damaged
	return o
}

// withHolders completes the outcome of a run whose work a driver supplies. The value of r says nothing
// about the user's data, so the headline says who is in the critical section, or that the work ran twice.
func (o Outcome) withHolders(st *trace.State, r *trace.ResourceState, damaged bool) Outcome {
	if damaged {
		o.Headline = Say("driven.twice")
		o.Damaged = true
		return o
	}

	var holders []string
	for i := range st.Clients {
		if c := &st.Clients[i]; InCriticalSection(c, r) {
			holders = append(holders, string(c.ID))
		}
	}
	key := byCount(len(holders), "scene.nobody-inside", "scene.inside", "scene.many-inside")
	o.Headline = Say(key, "client", strings.Join(holders, ""), "n", strconv.Itoa(len(holders)))

	// One receipt would suggest that the user's work ran once.
	o.Receipts = slices.DeleteFunc(o.Receipts, func(x Receipt) bool { return x.Result != WriteBlocked })
	return o
}

// hasReceipt reports whether e is a write or a rejected read.
func hasReceipt(e *trace.Event) bool {
	return e.Kind == trace.Write || (e.Kind == trace.Read && !e.OK)
}

// A tally counts the writes that a resource has accepted.
type tally struct {
	accepted    int
	overwritten int
	victim      string // the client whose write was overwritten last
	damaged     bool   // a write was overwritten or in excess
	stale       bool   // a stale write passed the fence
}

func (t *tally) add(receipt Receipt) {
	t.accepted++
	if receipt.Result != WriteApplied {
		t.damaged = true
	}
	if receipt.Result == WriteOverwritten {
		t.overwritten++
		t.victim = receipt.Event.Who
	}
}

// headline sums up the writes to r. If r is a stock, it began with so many items.
func (t *tally) headline(r *trace.ResourceState, stock int64) Text {
	n := strconv.Itoa(t.accepted)
	switch {
	case r.Kind == trace.ResourceCron:
		return cronHeadline(t.accepted, t.damaged)

	case Chargeable(r) && t.accepted == 0:
		return Say("scene." + r.Value)
	case Chargeable(r) && t.accepted == 1:
		return Say("scene.outcome.charged-once", "n", n)
	case Chargeable(r) && t.accepted == 2:
		return Say("scene.double-charge", "n", n)
	case Chargeable(r):
		return Say("scene.outcome.charged", "n", n)

	case r.Guard == trace.GuardConditionalUpdate && t.damaged:
		return Say("scene.double-sale")
	case r.Kind == "stock" && t.accepted == 0:
		return Say("scene.outcome.in-stock", "n", r.Value)
	case r.Kind == "stock":
		return Say("scene.outcome.sold", "n", n, "of", strconv.FormatInt(stock, 10))

	case t.overwritten == 1:
		return Say("scene.outcome.write-lost", "client", t.victim)
	case t.overwritten > 1:
		return Say("scene.outcome.writes-lost", "n", strconv.Itoa(t.overwritten))
	case t.stale:
		return Say("scene.outcome.stale-write")
	}
	key := byCount(t.accepted, "scene.outcome.no-writes", "scene.outcome.written-once", "scene.outcome.written")
	return Say(key, "n", n)
}

// byCount chooses among the phrase keys for a count of 0, of 1, and of more.
func byCount(n int, zero, one, more string) string {
	switch n {
	case 0:
		return zero
	case 1:
		return one
	}
	return more
}

// lostUpdate reports whether one client has overwritten another's write to r.
func lostUpdate(st *trace.State, r *trace.ResourceState) bool {
	return slices.ContainsFunc(st.Broken, func(v trace.Event) bool {
		return v.Rule == trace.RuleLostUpdate && v.Resource == r.ID
	})
}

// passedFence reports whether a fenced file accepted the write e although it was stale.
func passedFence(st *trace.State, r *trace.ResourceState, e *trace.Event) bool {
	return r.Kind == "file" && r.Guard == "fencing" && slices.ContainsFunc(st.Broken, func(v trace.Event) bool {
		return v.Rule == trace.RuleStaleWrite && v.Msg == e.Msg
	})
}

func receiptOf(e *trace.Event, r *trace.ResourceState, stock int64) Receipt {
	switch {
	case e.Why == trace.WhySoldOut:
		return Receipt{e, WriteBlocked, "scene.receipt.no-rows"}
	case !e.OK:
		return Receipt{e, WriteBlocked, "scene.receipt.rejected"}
	case e.Why != "":
		return Receipt{e, WriteBlocked, "scene.receipt.ignored"}
	case Chargeable(r) && e.Version > 1:
		return Receipt{e, WriteExcess, "scene.receipt.charged-again"}
	case Chargeable(r):
		return Receipt{e, WriteApplied, "scene.receipt.charged"}
	case r.Kind == "stock" && e.Version > stock:
		return Receipt{e, WriteExcess, "scene.oversold"}
	case r.Kind == "stock":
		return Receipt{e, WriteApplied, "scene.receipt.sold"}
	case !strings.HasPrefix(r.Value, e.Value): // writers append, so a write that was not overwritten is a prefix of the value
		return Receipt{e, WriteOverwritten, "scene.receipt.overwritten"}
	}
	return Receipt{e, WriteApplied, "scene.receipt.written"}
}

// initialStock returns the number of items r started with, or 0 if it is not a stock.
func initialStock(st *trace.State, r *trace.ResourceState) int64 {
	if len(st.History) == 0 {
		return 0
	}
	for _, info := range st.History[0].Resources {
		if n, err := strconv.ParseInt(info.Value, 10, 64); err == nil && info.ID == r.ID {
			return n
		}
	}
	return 0
}

// BlockReason says why the guard stopped e.
func BlockReason(e *trace.Event, r *trace.ResourceState) Text {
	token := strconv.FormatInt(e.Fence, 10)
	switch e.Why {
	case trace.WhyStaleNumber:
		return Say("scene.blocked.stale", "number", token, "seen", strconv.FormatInt(r.Fence, 10))
	case trace.WhyAnothers:
		return Say("scene.blocked.used", "number", token)
	case trace.WhyNoFence:
		return Say("scene.no-number")
	case trace.WhySessionEnded:
		return Say("scene.blocked.session")
	case trace.WhyChanged:
		return Say("scene.blocked.changed")
	case trace.WhySoldOut:
		return Say("scene.blocked.sold-out")
	}
	return Say("scene.blocked.duplicate")
}
