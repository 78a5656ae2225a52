// Package checkopts carries the options of an exercise's check from the lesson to the grader. They
// are not fields of lesson.Check, because a release freezes those.
package checkopts

// Options are what an author can say about a check besides its run and its goal.
type Options struct {
	Show   bool // the editor shows this check's run after a pass
	OneJob bool // a client must stop once its job is done
}

// Holder gives options to the struct that embeds it, without adding to that struct's API.
type Holder struct{ options Options }

// Hold returns a holder of o.
func Hold(o Options) Holder { return Holder{o} }

func (h Holder) held() Options { return h.options }

// Of returns the options of a check.
func Of(check interface{ held() Options }) Options { return check.held() }
