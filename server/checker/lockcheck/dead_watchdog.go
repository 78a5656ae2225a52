package lockcheck

import (
	"slices"
	"strings"

	"lockstep/server/checker/requirements"
	"lockstep/server/javascript/vocabulary"
	"lockstep/sim/analysis/history"
	"lockstep/sim/filter"
)

// judgeDeadWatchdog judges long work during which the lock was never renewed. It returns nil unless
// the holder seems to have tried.
func (h *playedRun) judgeDeadWatchdog(s *section) []result {
	r, tried := h.judgeStrayRenewal(s)
	if !tried {
		r, tried = h.judgeUnsentRenewal(s)
	}
	switch {
	case !tried:
		return nil
	case r.skipped != nil:
		return []result{
			r,
			skip(requirements.OwnerOnlyRenewal, r.skipped.Reason),
			skip(requirements.RenewalStops, r.skipped.Reason),
		}
	}
	return []result{
		r,
		causedBy(requirements.OwnerOnlyRenewal, requirements.TimelyRenewal),
		causedBy(requirements.RenewalStops, requirements.TimelyRenewal),
	}
}

// judgeStrayRenewal looks for a command that may be a renewal with wrong arguments. It is certain to be
// one if it changes nothing, although it names the lock's key or its token. A certain one is an
// error. A doubtful one is at most a warning, and may only leave the requirement unchecked.
func (h *playedRun) judgeStrayRenewal(s *section) (r result, found bool) {
	firstTick := h.firstOwnTick(s)
	expired := h.expiryDuring(s)
	for _, cmd := range h.commands {
		if cmd.who != s.who || !s.during(cmd.sent) || strings.Contains(cmd.reply, "NOSCRIPT") {
			continue
		}

		hasToken := s.grant != nil && namesToken(cmd, s.grant)
		afterTick := firstTick.precedes(cmd.sent)
		beforeExpiry := cmd.ran.precedes(expired)
		futile := cmd.reply == "(integer) 0" || cmd.reply == "(nil)" || rejected(cmd)
		setsTTL := strings.Contains(strings.ToUpper(cmd.name+cmd.script), "EXPIRE")

		mayRenew := setsTTL || (cmd.isPlainSet() && hasToken) || (cmd.script != "" && futile && beforeExpiry)
		byTimer := afterTick || (hasToken && cmd.tick != nil)
		if !mayRenew || !byTimer {
			continue
		}

		switch {
		case futile && expired.happened():
			args := []any{"command", cmd.ref(), "reply", shownReply(cmd.reply)}
			certain := afterTick && beforeExpiry && (hasToken || (cmd.onLock && setsTTL))
			if certain {
				return malformed(cmd, fail(requirements.TimelyRenewal, "ineffective", cmd.pos, h.replay(expired), args...)), true
			}
			r = malformed(cmd, warn(requirements.TimelyRenewal, "stray", cmd.pos, h.replay(expired), args...))
			found = true
		case !found && (futile || hasToken || cmd.onLock):
			r = skip(requirements.TimelyRenewal, text("skip.stray-renewal", "command", cmd.ref()))
			found = true
		}
	}
	return r, found
}

// namesToken reports whether a command carries a grant's token, even in place of a key.
func namesToken(cmd, grant *command) bool {
	return slices.ContainsFunc(grant.effects, func(e effect) bool {
		return len(e.value) >= minTokenLength && history.Presents(slices.Concat(cmd.keys, cmd.args), e.value)
	})
}

// judgeUnsentRenewal looks for a call that a timer makes, and that fails before it sends its command.
func (h *playedRun) judgeUnsentRenewal(s *section) (r result, found bool) {
	firstTick := h.firstOwnTick(s)
	expired := h.expiryDuring(s)
	for _, call := range h.marks {
		traits := vocabulary.Command(call.Name)
		mayRenew := traits.Has(vocabulary.Script) || traits&^vocabulary.Library == vocabulary.Renews
		byTimerInTime := firstTick.happened() && firstTick.seq < call.Before && call.Before <= expired.seq
		sent := slices.ContainsFunc(h.commands, func(cmd *command) bool {
			return cmd.sent.seq >= call.Before && cmd.sent.precedes(s.leave)
		})
		if mayRenew && byTimerInTime && !sent {
			pos := Position{call.File, call.Line}
			return warn(requirements.TimelyRenewal, "unsent", pos, h.replay(expired), "call", call.Name+"()"), true
		}
	}
	return result{}, false
}

// firstOwnTick returns when a timer that was set with the lock first fires during the work.
func (h *playedRun) firstOwnTick(s *section) moment {
	first := filter.First(h.ticks, func(t *tick) bool {
		return s.during(t.moment) && h.arrival(t.who) != nil && h.setAfterArrival(t)
	})
	if first == nil {
		return moment{}
	}
	return first.moment
}

// expiryDuring returns when the lock first expires during the work.
func (h *playedRun) expiryDuring(s *section) moment {
	if i := slices.IndexFunc(h.expiries, func(e expiry) bool { return s.during(e.moment) }); i >= 0 {
		return h.expiries[i].moment
	}
	return moment{}
}
