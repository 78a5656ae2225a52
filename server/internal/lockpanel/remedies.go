package lockpanel

import "lockstep/sim/trace"

// candidates returns the switches that address the cause of a broken row.
func (s *Setup) candidates(row *Row) []string {
	var names []string
	if row.Fault == Slow || row.Fault == NoFault {
		names = append(names, "watchdog")
	}
	switch {
	case s.fenced():
		return append(names, "reads")
	case s.hasSentinels() && len(s.servers(trace.RoleReplica)) > 1:
		// One replica can acknowledge the key while another is promoted, despite fsync and WAIT.
	case row.Reason == reasonEmptyRestart:
		return append(names, "fencing", "fsync")
	case row.Reason == reasonFailover || row.Reason == reasonTwoPrimaries:
		return append(names, "fencing", "wait")
	}
	return append(names, "fencing")
}

// findRemedies computes each broken row again with each of its candidates turned on.
func (s *Setup) findRemedies(rows []Row, b *budget) {
	duels := make(map[string]*duel)
	for i := range rows {
		row := &rows[i]
		if row.State != Breaks {
			continue
		}
		for _, name := range s.candidates(row) {
			if _, tried := duels[name]; !tried {
				duels[name] = s.remedied(fieldNamed(name), b)
			}
			if d := duels[name]; d != nil {
				if after := d.row(row.Fault); after.intact() {
					row.Remedies = append(row.Remedies, name)
				}
			}
		}
	}
}

// remedied returns the duel with a switch turned on, or nil if it is on already or cannot be.
func (s *Setup) remedied(f *field, b *budget) *duel {
	changed := s.clone()
	if !f.applies(s) || f.get(s) == 1 || changed.enter(f, "on") != nil {
		return nil
	}
	return newDuel(changed, b)
}
