package because

import "lockstep/sim/trace"

// findLateCommit looks for a client involved in the deciding event that sent its write after it had
// released the lock, and reports whether there is one.
func (s *search) findLateCommit(deciding *trace.Event) bool {
	released := make(map[string]*trace.Event)
	for _, e := range s.past {
		switch {
		case e.Kind == trace.Hold:
			delete(released, e.Who)
		case e.Kind == trace.Release:
			released[e.Who] = e
		case e.Kind != trace.Send || e.Purpose != trace.ToWrite || e.To != deciding.Resource || released[e.From] == nil:
		case e.From == deciding.Who || e.From == deciding.With || Refusal(deciding):
			s.add(Cause{Kind: LateCommit, Who: e.From, Event: released[e.From]})
			return true
		}
	}
	return false
}
