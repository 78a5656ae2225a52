package playground

import (
	"slices"

	"lockstep/sim/analysis/belief"
	"lockstep/sim/redis/resp"
	"lockstep/sim/trace"
	"lockstep/web/playback/keyevents"
	"lockstep/web/playback/pacing"
)

// announcementDelay is the time from a sentinel's REPLICAOF NO ONE until the sentinels name the new primary. The
// sentinel learns of the promotion from its next ping, up to a second later, and then tells the others.
const announcementDelay = 1500 * trace.Millisecond

// holdForFailover starts a sleep if a pasted command would run in the middle of a failover, and reports whether
// the command must wait. A tutorial's author has waited there, and often says so only in prose.
func (c *console) holdForFailover(next typedCommand) bool {
	l := c.playback.shown
	startsAtOnce := next.IsSleep || trace.IsFailoverCommand(next.Args) // a second FAILOVER is meant to get INPROG
	isTimedByVisitor := !l.isEmptyCluster() && !c.asksSentinel(next)   // clients are at work meanwhile
	if !next.pasted || next.IsLocal() || startsAtOnce || isTimedByVisitor {
		return false
	}
	if !l.complete {
		l.want(wholeRun)
		return true
	}

	order := l.pendingPromotion(l.player.State(), c.now())
	if order == nil {
		return false
	}
	c.sleepUntil(order.T.Add(announcementDelay))
	remark := logLine{classRemark, c.phrases.Say("viewer.console.failover.wait")}
	c.terminal.addLocal(localEntry{at: c.now() + 1, after: c.sleep.after, lines: []logLine{remark}})
	c.playback.figure.Update()
	return true
}

// asksSentinel reports whether a command goes to a sentinel.
func (c *console) asksSentinel(command typedCommand) bool {
	return len(c.playback.shown.events) > 0 && slices.ContainsFunc(c.nodesOf(command), c.playback.shown.isSentinel)
}

// pendingPromotion returns the message with which a sentinel promotes a node, if that failover is under way at a
// time, or else nil. A failover is under way from the primary's crash or from that message, until the sentinels
// name the node. st is the state at that time.
func (l *loadedRun) pendingPromotion(st *trace.State, now trace.Time) *trace.Event {
	primary := belief.Primary(st)
	primaryIsDown := primary >= 0 && st.Nodes[primary].Down
	for _, e := range l.events {
		if e.T > now && !primaryIsDown {
			break
		}
		if ordersPromotion(e) && now < e.T.Add(announcementDelay) {
			return e
		}
	}
	return nil
}

// ordersPromotion reports whether a sentinel sends REPLICAOF NO ONE in e.
func ordersPromotion(e *trace.Event) bool {
	return e.Kind == trace.Send && e.Purpose == trace.ToConfigure && resp.WordIs(e.Cmd, 1, "NO")
}

// readPromotionOrder tells of a failover back to a former primary that was never demoted. Its role does not
// change, so the trace has no promotion, and the captions have a takeover only if the sentinels have voted.
func (r *logReader) readPromotionOrder(e *trace.Event) {
	if ordersPromotion(e) {
		r.order = e
		return
	}
	if r.order == nil || e.Kind != trace.Deliver || e.Msg != r.order.Msg {
		return
	}

	n := r.roles.Node(trace.NodeID(r.order.To))
	if n.Role == trace.RolePrimary && belief.Replaced(&r.roles, n) {
		n.Promoted = e.T
		n.By = trace.NodeID(r.order.From)
		isTakeover := func(c pacing.Caption) bool { return c.Event == e.Seq && c.Kind == keyevents.Promoted }
		if !slices.ContainsFunc(r.captions, isTakeover) {
			r.addLine(classRemark, r.phrases.Say("viewer.console.failover.back", "node", r.order.To))
		}
	}
}
