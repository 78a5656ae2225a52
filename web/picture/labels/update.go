package labels

import (
	"slices"

	"lockstep/sim/trace"
)

// updatesConditionally reports whether a write to the resource is an UPDATE with the condition quantity > 0.
func (v *Reader) updatesConditionally(resource string) bool {
	r := v.st.Resource(resource)
	return r != nil && r.Guard == trace.GuardConditionalUpdate
}

// updateReceipt returns the receipt of a conditional update that changed a row. It is in excess if
// another copy of the same request has done so too.
func updateReceipt(earlier []Receipt, e *trace.Event) Receipt {
	request, named := trace.ParseMsg(e.Msg)
	isCopy := func(x Receipt) bool {
		other, _ := trace.ParseMsg(x.Event.Msg)
		other.Copy = request.Copy
		return other == request
	}
	if named && slices.ContainsFunc(earlier, isCopy) {
		return Receipt{e, WriteExcess, "scene.receipt.row-again"}
	}
	return Receipt{e, WriteApplied, "scene.receipt.one-row"}
}
