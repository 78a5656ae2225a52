package livepage

import (
	"slices"
	"sort"
	"time"

	"lockstep/internal/picture/liveview"
	"lockstep/sim/trace"
	"lockstep/web/wire"
)

// latest is the playhead that follows new events. Steps count from 1.
const latest = 0

// view is a feed at one step: a keyframe with the steps of the event list, and the state
// after them.
type view struct {
	wire.Live
	state          *trace.State
	full, outdated bool
	skipped        trace.Duration
}

// view replays the feed up to a step, which it clamps to the steps available.
func (f *Feed) view(step int) *view {
	v, segments := f.window(step)
	v.Base = segments[0].base.Clone()
	at := segments[0].steps
	for e := range events(segments) {
		if liveview.IsStep(&e) {
			at++
		}
		if at <= v.Step-liveview.MaxLines {
			v.Base.Apply(&e)
		} else {
			v.Events = append(v.Events, e)
		}
		if step != latest && at == v.Step {
			break
		}
	}
	liveview.Trim(v.Base)
	v.state = v.Base.Clone()
	for i := range v.Events {
		v.state.Apply(&v.Events[i])
	}
	v.Now = max(v.Now, v.state.T)
	return v
}

// window returns the view at a step, and the segments that hold that step and the earlier ones
// shown in the event list.
func (f *Feed) window(step int) (*view, []segment) {
	f.mu.Lock()
	defer f.mu.Unlock()
	v := &view{full: f.full, outdated: f.outdated, skipped: f.skipped}
	if v.Running = step == latest && f.state.Stopped == nil; v.Running {
		v.Now = trace.Time(time.Since(f.began).Microseconds())
		f.expire(v.Now)
	}
	v.First, v.Step, v.Last = f.segments[0].steps+1, f.steps, f.steps
	holding := func(step int) int {
		return max(0, sort.Search(len(f.segments), func(i int) bool { return f.segments[i].steps >= step })-1)
	}
	end := len(f.segments)
	if step != latest {
		v.Step = min(max(step, v.First), v.Last)
		end = holding(v.Step) + 1
	}
	return v, slices.Clone(f.segments[holding(v.Step-liveview.MaxLines+1):end])
}

// events decodes segments. The feed encoded them, so an error is a bug.
func events(segments []segment) func(yield func(trace.Event) bool) {
	return func(yield func(trace.Event) bool) {
		for _, s := range segments {
			var decoder trace.Decoder
			for data := s.data; len(data) > 0; {
				var e trace.Event
				var err error
				if data, err = decoder.Next(data, &e); err != nil {
					panic(err)
				}
				if !yield(e) {
					return
				}
			}
		}
	}
}
