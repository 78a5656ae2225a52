package socket

import (
	"context"

	"lockstep/server/runs"
	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/web/wire"
)

// Pushed returns the frames that carry a run's events to clients that have not requested them.
// It omits the events shared with base, which the clients must have; an empty or unplayable
// base omits none. It returns no frames if they would exceed limit bytes.
func (h *Hub) Pushed(ctx context.Context, link, base string, limit int) ([][]byte, error) {
	t, err := h.traces.Trace(ctx, link)
	if err != nil {
		return nil, simulationError(err)
	}
	if !h.memory.reserve(t) {
		return nil, errBusy
	}
	defer h.memory.release(t)
	same := 0
	if base != "" {
		if baseTrace, err := h.traces.Trace(ctx, base); err == nil {
			if same, err = t.CommonPrefix(ctx, baseTrace, len(t.Events)-1); err != nil {
				return nil, err
			}
		}
	}
	if same == 0 {
		base = ""
	}
	return pushFrames(wire.Pushed{Run: link, Base: base}, t.Events[same:], same, h.limits.BatchBytes, limit), nil
}

// pushFrames encodes the events that follow a shared prefix. The argument same is the prefix's
// length.
func pushFrames(envelope wire.Pushed, remaining []trace.Event, same, batchBytes, limit int) (frames [][]byte) {
	for size := 0; ; {
		n := batchSize(remaining, batchBytes)
		envelope.Answer = wire.AppendBatch(nil, wire.Batch{Events: remaining[:n], More: n < len(remaining), Same: same})
		frame := wire.AppendPushed(nil, envelope)
		if size += len(frame); size > limit {
			return nil
		}
		frames = append(frames, frame)
		remaining, same = remaining[n:], 0
		if len(remaining) == 0 {
			return frames
		}
	}
}

// PushedVerdict returns the frame that carries a run's verdict in a language. For a run with
// actions, it includes the answer. A page of an earlier release discards that frame, and requests
// the verdict instead.
func (h *Hub) PushedVerdict(ctx context.Context, link, lang string) ([]byte, error) {
	j := h.analyzer.Load()
	v, ok := j.cachedVerdict(link, lang)
	if !ok {
		judge := func(t ...runs.Trace) error {
			v = j.verdict(link, lang, t[0])
			return nil
		}
		if err := h.withTraces(ctx, j.withSlot, judge, link); err != nil {
			return nil, err
		}
	}
	reply := wire.Verdict{Outcome: v.outcome()}
	if r, err := run.Parse(link); err == nil && len(r.Actions) > 0 {
		reply.Explanation = v.answer
	}
	return wire.AppendPushed(nil, wire.Pushed{Run: link, Lang: lang, Answer: wire.AppendVerdict(nil, reply)}), nil
}
