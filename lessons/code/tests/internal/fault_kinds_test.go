//go:build samples && unix

package code_test

import "fmt"

// A kind is a way in which a sample fails.
type kind struct {
	name string
	// timeout is set if a missed deadline, of the sample or of the suite, is enough to cause it.
	timeout bool
}

var (
	hangs         = &kind{name: "hangs", timeout: true}
	leavesLock    = &kind{name: "leavesLock", timeout: true}
	losesMessage  = &kind{name: "losesMessage", timeout: true}
	needsRestart  = &kind{name: "needsRestart", timeout: true}
	givesUp       = &kind{name: "givesUp", timeout: true}
	exits         = &kind{name: "exits"}
	overlaps      = &kind{name: "overlaps"}
	changesValue  = &kind{name: "changesValue"}
	refuses       = &kind{name: "refuses"}
	usesDefaultDB = &kind{name: "usesDefaultDB"}
	crossesSlots  = &kind{name: "crossesSlots"}
	failsOpen     = &kind{name: "failsOpen"}

	// Nothing excuses these.
	wrongAnswer  = &kind{name: "wrongAnswer"}
	stuck        = &kind{name: "stuck", timeout: true}
	inconclusive = &kind{name: "inconclusive", timeout: true}
)

type failure struct {
	kind    *kind
	text    string
	timeout bool // a slow machine can cause it, so its trial is repeated
}

func (k *kind) because(format string, args ...any) *failure {
	return &failure{kind: k, text: fmt.Sprintf(format, args...), timeout: k.timeout}
}

// late is like because, for a sample that has not reacted by a deadline.
func (k *kind) late(text string) *failure {
	return &failure{kind: k, text: text, timeout: true}
}
