package timechart

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"lockstep/sim/trace"
)

// UnitPlaceholder stands for the number in [Frame.Unit].
const UnitPlaceholder = "{n}"

// A Frame holds what all runs of one scene have in common: the kind of picture, its names and its
// scales. The zero Frame fits lanes to a single run.
type Frame struct {
	Pile  bool     // draw a run with traffic as a pile
	Local bool     // each node is a client's own mutex, and gets no row
	Unit  string   // how a row's value is written, such as ${n}
	Roles []string // pairs of an id and the name of its row

	// Failed says that the run failed a check, so nothing in it is shown as a success. It is not encoded.
	Failed bool

	From, To trace.Time
	Break    trace.Time // where the axis changes its scale; 0 for one scale
	Moved    string     // the moment that the slider moves, or ""
	Last     trace.Time // the scene's last pause point; 0 if it plays to the end

	count   int // the top of the pile
	limit   int // the highest count that a limiter admits, if lanes show its counter
	measure measure
	locked  bool    // one of the piles has a row for a lock, so all do
	unfixed []level // the pile with the scene's switch turned off, if the scene has it on
}

func (f *Frame) role(id string) string {
	for i := 0; i+1 < len(f.Roles); i += 2 {
		if f.Roles[i] == id {
			return f.Roles[i+1]
		}
	}
	return ""
}

// String encodes the frame for an HTML attribute.
func (f Frame) String() string {
	flags := int64(f.limit)<<8 | int64(f.measure)<<3
	if f.Pile {
		flags |= 1
	}
	if f.Local {
		flags |= 2
	}
	if f.locked {
		flags |= 4
	}
	var fields []string
	for _, n := range []int64{flags, int64(f.From), int64(f.To), int64(f.Break), int64(f.count), int64(f.Last)} {
		fields = append(fields, strconv.FormatInt(n, 10))
	}
	var outline []string
	for _, l := range f.unfixed {
		outline = append(outline, strconv.FormatInt(int64(l.at), 10), strconv.Itoa(l.n))
	}
	for _, text := range append([]string{f.Moved, f.Unit, strings.Join(outline, " ")}, f.Roles...) {
		fields = append(fields, strings.ReplaceAll(text, "|", "¦"))
	}
	return strings.Join(fields, "|")
}

// ParseFrame is the inverse of [Frame.String]. It returns the zero Frame for any other text.
func ParseFrame(text string) Frame {
	fields := strings.Split(text, "|")
	if len(fields) < 9 {
		return Frame{}
	}
	var n [6]int64
	for i := range n {
		whole, _ := trace.ParseWhole(fields[i], math.MaxInt64)
		n[i] = int64(whole)
	}
	if n[2] <= n[1] {
		n[2] = 0
	}
	return Frame{
		Pile: n[0]&1 != 0, Local: n[0]&2 != 0, locked: n[0]&4 != 0, measure: measure(n[0] >> 3 & 31), limit: int(n[0] >> 8),
		From: trace.Time(n[1]), To: trace.Time(n[2]), Break: trace.Time(n[3]),
		count: int(n[4]), Last: trace.Time(n[5]), Moved: fields[6], Unit: fields[7], unfixed: parseLevels(fields[8]), Roles: fields[9:],
	}
}

// parseLevels reads pairs of a time and a count, separated by spaces.
func parseLevels(text string) (levels []level) {
	for numbers := strings.Split(text, " "); len(numbers) >= 2; numbers = numbers[2:] {
		at, _ := trace.ParseWhole(numbers[0], math.MaxInt64)
		n, _ := trace.ParseWhole(numbers[1], math.MaxInt32)
		levels = append(levels, level{trace.Time(at), int(n)})
	}
	return levels
}

// A Slider tells [Fit] about a slider that sets a duration.
type Slider struct {
	Low, High int            // indexes of two runs that differ only in its value, at its two ends
	Range     trace.Duration // the difference between those values
}

// Runs are the runs of one scene.
type Runs struct {
	Events   [][]*trace.Event // the scene's own run comes first
	Sliders  []Slider
	Unfixed  int          // the index of the run with the scene's only switch turned off, or 0
	Compared bool         // they are shown side by side, and must count the same thing
	Stops    []trace.Time // the times that have captions
	Until    trace.Time   // the last time that is shown; 0 for the end
}

// Fit returns f with scales that suit all the runs. If a moment of the runs follows one of the
// sliders, the frame names it, and keeps its range on one scale.
func Fit(f Frame, runs Runs) Frame {
	f.To = 1 // the charts need no fitting of their own
	if runs.Compared && limitsCalls(runs.Events[0][0]) {
		f.measure = admittedRate
	}
	read := func() (charts []*Chart) {
		for _, events := range runs.Events {
			charts = append(charts, New(events, nil, f))
		}
		return charts
	}
	charts := read()
	if f.Pile && charts[0].pile != nil {
		for _, c := range charts {
			f.locked = f.locked || c.frame.locked
			if c.pile.measure != total || c == charts[0] { // the scene's own run decides whether queries take turns
				f.measure = max(f.measure, c.pile.measure)
			}
		}
		if charts = read(); runs.Unfixed > 0 && charts[runs.Unfixed].pile != nil {
			f.unfixed = charts[runs.Unfixed].pile.levels
		}
	}
	low, high := never, trace.Time(0)
	for _, s := range runs.Sliders {
		if f.Moved == "" {
			f.Moved = moved(charts[s.Low], charts[s.High], s.Range)
		}
	}
	for _, c := range charts {
		if m := c.moment(f.Moved); m != nil {
			low, high = min(low, m.at), max(high, m.at)
		}
	}
	f.fit(charts, &runs, low, high)
	return f
}

// movable lists the kinds of moment that a slider can move, with causes before their effects.
var movable = [...]string{"fault", "resume", "restart", "start", "last", "ttl", "write", "leave"}

// moved returns the name of the moment that is later by d in run b than in run a, or "".
func moved(a, b *Chart, d trace.Duration) string {
	for _, kind := range movable {
		for _, m := range a.moments {
			if early, late := a.moment(m.name), b.moment(m.name); early != nil && late != nil && strings.HasPrefix(m.name, kind+" ") {
				if off := late.at.Sub(early.at) - d; max(off, -off) <= d/20 {
					return m.name
				}
			}
		}
	}
	return ""
}

// MovedAt returns the moment that the slider moves, and reports whether the run has it.
func (c *Chart) MovedAt() (trace.Time, bool) {
	if m := c.moment(c.frame.Moved); m != nil {
		return m.at, true
	}
	return 0, false
}

// Position returns where the moment that the slider moves lies on the axis, in thousandths of its
// length. It reports whether the run has that moment.
func (c *Chart) Position() (int, bool) {
	at, ok := c.MovedAt()
	if !ok || at < c.frame.From || at > c.frame.To {
		return 0, false
	}
	return int(c.frame.position(at, 1000)), true
}

// fit sets the scales. The slider's moment ranges from low to high, if high is not 0.
func (f *Frame) fit(charts []*Chart, runs *Runs, low, high trace.Time) {
	from, to := never, high
	var times [][]trace.Time
	for _, c := range charts {
		f.limit = max(f.limit, c.frame.limit)
		var own []trace.Time
		for _, m := range c.moments {
			if !m.optional && (runs.Until == 0 || m.at <= runs.Until) {
				own, from, to = append(own, m.at), min(from, m.at), max(to, m.at)
			}
		}
		drained := !f.Pile && c.start.HasTraffic() && c.last().Kind == trace.End && runs.Until >= c.last().T // idle since its last moment
		if runs.Until > 0 && !drained {
			to = max(to, runs.Until)
		} else if c.last().Kind != trace.End || len(own) == 0 {
			to = max(to, c.last().T, c.start.Arrive)
		}
		if len(times) == 0 {
			own = append(own, runs.Stops...)
		}
		slices.Sort(own)
		times = append(times, own)
	}
	if from > to {
		from = 0
	}
	length := max(to-from, trace.Time(10*trace.Millisecond))
	f.From, f.To, f.Break = max(from-length/40, 0), from+length+length/6, 0
	if !f.Pile {
		var brief *overlap // too brief to show what happens in it
		if o := charts[0].overlaps; len(o) > 0 && high == 0 && o[0].to-o[0].from < length/20 {
			brief = &o[0]
		}
		f.chooseBreak(times, runs.Stops, low, high, charts[0].start.HasTraffic(), brief)
		if f.Break > 0 {
			f.From = max(from-(f.Break-from)/10, 0)
		} else if brief != nil && brief.from < to && (to-brief.from)*5 < length { // zoom in on the end instead
			f.Break, f.To = brief.from-(to-brief.from)/4, to+(to-brief.from)*2/3
		}
		return
	}
	f.To = from + length + length/16
	if charts[0].pile != nil && charts[0].pile.measure == fixedWindow {
		f.From, f.To = max(from-length/8, 0), to+length/8
	}
	for _, c := range charts { // the waves of a slow run must not squeeze those of the fastest into one column
		if c.pile != nil && c.pile.measure == attempts && c.last().Kind == trace.End && c.pile.settled > from {
			f.To = min(f.To, from+(c.pile.settled-from)*7/2)
		}
	}
	f.count = 1
	for _, c := range charts {
		if c.pile != nil {
			f.count = max(f.count, c.pile.height(f))
		}
	}
}

// zoomShare is the part of the axis, in percent, that lies before a break.
const zoomShare = 45

// zoomsEnd reports whether the finer scale comes after the break.
func (f *Frame) zoomsEnd() bool { return (f.Break-f.From)*100 > (f.To-f.From)*zoomShare }

// position maps a time to an axis of some length. Times outside the frame map to its ends.
func (f *Frame) position(t trace.Time, length int64) int64 {
	t = min(max(t, f.From), f.To)
	zoomed := length * zoomShare / 100
	switch {
	case f.Break <= f.From || f.Break >= f.To:
		return int64(t-f.From) * length / int64(f.To-f.From)
	case t <= f.Break:
		return int64(t-f.From) * zoomed / int64(f.Break-f.From)
	}
	return zoomed + int64(t-f.Break)*(length-zoomed)/int64(f.To-f.Break)
}

// chooseBreak zooms in on the beginning of the run if that sets many more moments apart, or makes
// the slider long enough to use. Lanes with traffic are about order. Those with a lock are about
// durations, which a second scale distorts, so they get one only for a slider, for several captions
// or for a brief overlap, which may be nil.
func (f *Frame) chooseBreak(times [][]trace.Time, stops []trace.Time, low, high trace.Time, traffic bool, brief *overlap) {
	const length, apart, minSlider, maxCandidates = 1000, 30, 200, 60
	usable := func() bool { return high > 0 && f.position(high, length)-f.position(low, length) >= minSlider }
	score := func() (n int) {
		for _, own := range times {
			last := int64(-apart)
			for _, t := range own {
				x := f.position(t, length)
				if off := x - length*zoomShare/100; f.Break > 0 && max(off, -off) < apart*2/3 {
					n-- // the break would hide it
				} else if x-last >= apart {
					n, last = n+1, x
				}
			}
		}
		if usable() {
			n *= 3
		}
		return n
	}
	switched := len(times) > 1 && high == 0 // a second scale would hide how much the runs differ
	best, most, cramped := trace.Time(0), score()*12/10, high > 0 && !usable()
	if usable() { // a break would shorten the slider
		most = score() * 15 / 10
	}
	for _, t := range append([]trace.Time{high}, times[0][:min(len(times[0]), maxCandidates)]...) {
		if t <= f.From {
			continue
		}
		f.Break = t + max(t-times[0][0], 0)/4
		ratio := (f.To - f.From) / (f.Break - f.From)
		enlargesBrief := brief != nil && brief.to <= t
		separatesStops := !switched && len(stops) > 1 && stops[1] <= min(t, trace.Time(trace.Second)) && ratio >= 10
		enlargesStart := len(stops) == 0 && ratio >= 30 && (t > trace.Time(50*trace.Millisecond) || f.To > trace.Time(60*trace.Minute))
		wanted := traffic || (cramped && usable()) || enlargesBrief || separatesStops || enlargesStart
		if !wanted || ratio < 4 || (high > 0 && low < f.Break && f.Break < high) {
			continue
		}
		if n := score(); n > most {
			best, most = f.Break, n
		}
	}
	f.Break = best
}
