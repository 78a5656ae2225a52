package resource

import (
	"slices"
	"strconv"

	"lockstep/sim/trace"
)

// Kind is the type of a resource.
type Kind uint8

// The kinds.
const (
	Ledger   Kind = iota // an invoice in your own database, unpaid or paid
	Stock                // how many items are left
	File                 // text
	Provider             // a card payment at an external provider, unpaid or paid
	Cron                 // a scheduled job that is due once per tick; its value is the last tick that ran
)

// Guard is the check that a resource applies to writes, independently of any lock.
type Guard uint8

// The guards; the package comment says what each refuses.
const (
	None Guard = iota
	Fencing
	CompareAndSet
	IdempotencyKey
	UniqueConstraint
	ConditionalUpdate
)

// Values of an invoice.
const (
	Unpaid = "unpaid"
	Paid   = "paid"
)

// Values of [Result.Op].
const (
	OpRead   = "read"
	OpCharge = "charge" // the write operation of a ledger or a provider
	OpSell   = "sell"   // the write operation of a stock
	OpAppend = "append" // the write operation of a file
)

// Limits on values.
const (
	MaxStock = 1_000_000_000
	MaxText  = 64 << 10 // maximum bytes of a file
)

var kinds = [...]struct{ name, op, initial string }{
	Ledger:   {"ledger", OpCharge, Unpaid},
	Stock:    {"stock", OpSell, "1"},
	File:     {"file", OpAppend, ""},
	Provider: {"provider", OpCharge, Unpaid},
	Cron:     {trace.ResourceCron, trace.OpRun, NeverRun},
}

var guardNames = [...]string{
	None: "none", Fencing: "fencing", CompareAndSet: "compare-and-set",
	IdempotencyKey: "idempotency-key", UniqueConstraint: "unique-constraint",
	ConditionalUpdate: trace.GuardConditionalUpdate,
}

// String returns the kind's name in scenario files.
func (k Kind) String() string {
	if int(k) < len(kinds) {
		return kinds[k].name
	}
	return "unknown"
}

// Op returns the kind's only write operation.
func (k Kind) Op() string { return kinds[k].op }

// Supports reports whether a resource of this kind can have the guard. An external
// provider cannot run the checks that a store of your own can, and only a stock has a quantity.
func (k Kind) Supports(g Guard) bool {
	if g == ConditionalUpdate {
		return k == Stock
	}
	return k != Provider || g == None || g == IdempotencyKey
}

// String returns the guard's name in scenario files.
func (g Guard) String() string {
	if int(g) < len(guardNames) {
		return guardNames[g]
	}
	return "unknown"
}

// KindNames lists the kinds in the order of the constants.
func KindNames() []string {
	names := make([]string, len(kinds))
	for k := range kinds {
		names[k] = kinds[k].name
	}
	return names
}

// GuardNames lists the guards in the order of the constants.
func GuardNames() []string { return slices.Clone(guardNames[:]) }

// validate describes why a value is invalid for this kind, or returns "".
func (k Kind) validate(value string) string {
	switch k {
	case Ledger, Provider:
		if value != Unpaid && value != Paid {
			return "an invoice is " + Unpaid + " or " + Paid + ", not " + strconv.Quote(value)
		}
	case Stock:
		if _, ok := parseStock(value); !ok {
			return "a stock is a whole number from 0 to " + strconv.Itoa(MaxStock) + ", not " + strconv.Quote(value)
		}
	case Cron:
		if _, err := strconv.ParseInt(value, 10, 64); err != nil && value != NeverRun {
			return "a tick is a whole number, not " + strconv.Quote(value)
		}
	case File:
		if len(value) > MaxText {
			return "a file holds at most " + strconv.Itoa(MaxText) + " bytes, not " + strconv.Itoa(len(value))
		}
	}
	return ""
}

// parseStock parses a stock count, which must be in canonical decimal form.
func parseStock(value string) (int64, bool) {
	n, err := strconv.ParseInt(value, 10, 64)
	return n, err == nil && 0 <= n && n <= MaxStock && strconv.FormatInt(n, 10) == value
}
