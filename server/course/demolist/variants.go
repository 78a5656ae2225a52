package demolist

// A Change is the one difference between the failover demo and a variant, which answers a question
// that begins with "What if". It is also the name of the variant's flag, and of its key in a demo block.
type Change string

// The changes.
const (
	Unchanged Change = ""
	Wait      Change = "wait"    // each client confirms its key with WAIT, and tries once
	Fencing   Change = "fencing" // the stock checks fencing tokens
	Planned   Change = "planned" // SENTINEL FAILOVER replaces the crash, and replication stays on
)

// Variants lists the variants of the failover demo. They are not in the presenter's menu.
var Variants = []Demo{
	{Name: Wait.Name(), Scripted: true, Change: Wait},
	{Name: Fencing.Name(), Scripted: true, Change: Fencing, Prediction: "failover", Right: 0},
	{Name: Planned.Name(), Scripted: true, Change: Planned},
}

// Name returns the name of the failover demo with this change.
func (c Change) Name() string {
	if c == Unchanged {
		return Failover
	}
	return Failover + "-" + string(c)
}
