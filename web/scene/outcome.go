package scene

import (
	"slices"
	"strconv"
	"strings"

	"lockstep/sim/trace"
)

// outcome is what has happened to a resource so far. Both views draw it.
type outcome struct {
	headline wording // "charged twice", "sold 2 of 1"
	damaged  bool
	receipts []receipt
	blocked  *trace.Event // the latest request that the guard stopped
}

// receipt is one write that reached a resource, or a read that its guard rejected.
type receipt struct {
	event  *trace.Event
	result writeResult
	label  string // phrase key
}

// writeResult is the effect of a write. Its value is also its CSS class.
type writeResult string

const (
	writeApplied     writeResult = "applied"
	writeExcess      writeResult = "excess" // a second charge, a sale beyond the stock, or a stale write that passed the fence
	writeOverwritten writeResult = "overwritten"
	writeBlocked     writeResult = "blocked"
)

// chargeable reports whether r is an invoice or a card payment.
func chargeable(r *trace.ResourceState) bool { return r.Kind == "ledger" || r.Kind == "provider" }

// location returns the phrase that says who owns an invoice or payment resource. The owner
// determines which guards it can have.
func location(r *trace.ResourceState) wording {
	if !chargeable(r) {
		return wording{}
	}
	return say("scene.location." + r.Kind)
}

// ignoresTokens reports whether r is a provider that has received a fencing token.
func ignoresTokens(r *trace.ResourceState) bool { return r.Kind == "provider" && r.Fence > 0 }

func outcomeOf(st *trace.State, r *trace.ResourceState) outcome {
	var o outcome
	var applied int
	var lost []string
	var stale bool
	stock := initialStock(st, r)
	for _, e := range st.History {
		if e.Resource != r.ID || e.Kind != trace.Write && (e.Kind != trace.Read || e.OK) {
			continue
		}
		x := receiptOf(e, r, stock)
		if r.Kind == trace.ResourceCron && x.result != writeBlocked {
			x = cronReceipt(o.receipts, e)
		}
		if x.result == writeApplied && passedFence(st, r, e) {
			x, stale = receipt{e, writeExcess, "scene.receipt.stale"}, true
		}
		o.receipts = append(o.receipts, x)
		if x.result == writeBlocked {
			o.blocked = e
			continue
		}
		applied++
		o.damaged = o.damaged || x.result != writeApplied
		if x.result == writeOverwritten {
			lost = append(lost, e.Who)
		}
	}
	n := strconv.Itoa(applied)
	switch {
	case r.Kind == trace.ResourceCron:
		o.headline = cronHeadline(&o, applied)
	case chargeable(r) && applied == 0:
		o.headline = say("scene." + r.Value)
	case chargeable(r):
		o.headline = say([]string{"scene.outcome.charged-once", "scene.double-charge", "scene.outcome.charged"}[min(applied, 3)-1], "n", n)
	case r.Kind == "stock" && applied == 0:
		o.headline = say("scene.outcome.in-stock", "n", r.Value)
	case r.Kind == "stock":
		o.headline = say("scene.outcome.sold", "n", n, "of", strconv.FormatInt(stock, 10))
	case len(lost) == 1:
		o.headline = say("scene.outcome.write-lost", "client", lost[0])
	case len(lost) > 1:
		o.headline = say("scene.outcome.writes-lost", "n", strconv.Itoa(len(lost)))
	case stale:
		o.headline = say("scene.outcome.stale-write")
	default:
		o.headline = say([]string{"scene.outcome.no-writes", "scene.outcome.written-once", "scene.outcome.written"}[min(applied, 2)], "n", n)
	}
	return o
}

// passedFence reports whether a fenced file accepted the write e although it was stale.
func passedFence(st *trace.State, r *trace.ResourceState, e *trace.Event) bool {
	return r.Kind == "file" && r.Guard == "fencing" && slices.ContainsFunc(st.Broken, func(v trace.Event) bool {
		return v.Rule == trace.RuleStaleWrite && v.Msg == e.Msg
	})
}

func receiptOf(e *trace.Event, r *trace.ResourceState, stock int64) receipt {
	switch {
	case !e.OK:
		return receipt{e, writeBlocked, "scene.receipt.rejected"}
	case e.Why != "":
		return receipt{e, writeBlocked, "scene.receipt.ignored"}
	case chargeable(r) && e.Version > 1:
		return receipt{e, writeExcess, "scene.receipt.charged-again"}
	case chargeable(r):
		return receipt{e, writeApplied, "scene.receipt.charged"}
	case r.Kind == "stock" && e.Version > stock:
		return receipt{e, writeExcess, "scene.oversold"}
	case r.Kind == "stock":
		return receipt{e, writeApplied, "scene.receipt.sold"}
	case !strings.HasPrefix(r.Value, e.Value): // writers append, so a write that was not overwritten is a prefix of the value
		return receipt{e, writeOverwritten, "scene.receipt.overwritten"}
	}
	return receipt{e, writeApplied, "scene.receipt.written"}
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

// blockReason says why the guard stopped e.
func blockReason(e *trace.Event, r *trace.ResourceState) wording {
	token := strconv.FormatInt(e.Fence, 10)
	switch e.Why {
	case trace.WhyStaleNumber:
		return say("scene.blocked.stale", "number", token, "seen", strconv.FormatInt(r.Fence, 10))
	case trace.WhyAnothers:
		return say("scene.blocked.used", "number", token)
	case trace.WhyNoFence:
		return say("scene.no-number")
	case trace.WhySessionEnded:
		return say("scene.blocked.session")
	case trace.WhyChanged:
		return say("scene.blocked.changed")
	}
	return say("scene.blocked.duplicate")
}

// wording is a phrase key with its placeholders as name and value pairs. The zero value means
// no text.
type wording struct {
	key  string
	args []string
}

func say(key string, args ...string) wording { return wording{key, args} }

func (d *drawing) translate(w wording) string { return d.o.Words.Say(w.key, w.args...) }
