package timechart

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"lockstep/sim/analysis/history"
	"lockstep/sim/filter"
	"lockstep/sim/trace"
	"lockstep/web/playback/player"
	"lockstep/web/text/phrase"
	"lockstep/web/text/words"
)

// never is the end of something that lasts beyond the run.
const never trace.Time = math.MaxInt64

// nobody is the client index of something that belongs to no client.
const nobody = -1

// A Chart is the content of a picture, without its geometry. In the run of a paused writer, for example,
// it has a row each for the lock's key, A, B and the file; bars for the keys, the work and the pause;
// an arrow for each write; and the note "expires".
//
// Its parts refer to a row by its index in rows, and to a client (who) by its index in start.Clients.
type Chart struct {
	rows     []row
	bars     []bar
	marks    []mark
	arrows   []arrow
	overlaps []overlap
	notes    []note
	moments  []moment
	pile     *pile // nil for lanes
	guarded  bool  // a safeguard has made the overlaps harmless
	undone   bool  // the run has ended without doing its job, so nothing in it is shown as a success

	frame Frame
	words phrase.Catalog

	// The run.
	events     []*trace.Event
	start      *trace.Event
	history    *history.History
	violations []*trace.Event
	crashes    []*trace.Event

	foreignRenewal *trace.Event // the creation of the first key that another client renews, or nil
}

// A row is one lane.
type row struct {
	id      string // the machine, key or resource
	names   []string
	icon    string
	who     int
	narrow  bool // one of several nodes, which are drawn close together
	counter bool // its bars are steps that rise towards the frame's limit
	piled   bool // the row holds the pile, and takes the remaining height
}

// A bar is a state that lasts for a period, such as a key, a pause or a stored value.
type bar struct {
	row, who int
	from, to trace.Time
	style    string // a CSS class

	// Its label.
	texts    []string   // alternatives, longest first
	badges   []int      // the clients whose badges it carries
	struck   int        // how many of the last badges are crossed out
	knownAt  trace.Time // the label is hidden until then, so that it gives nothing away
	number   int        // its place among the steps of the cause, or 0
	repeated bool       // an earlier key has the same text

	count int               // the height of a counter's step
	ttls  []*history.Effect // the effects that set the TTL of a key that is renewed
	slow  bool              // the pause is a stall, during which the process runs
	fault *trace.Event      // that begins the pause

	// In a story.
	described string   // replaces its text in the description
	priority  priority // of a pause's label, if the bar has no room for it
	half      half
	node      trace.NodeID // a node that has the key
	replaced  trace.Time   // from when that node is an old primary, or never
}

func (b *bar) hasLabel() bool { return len(b.texts) > 0 || len(b.badges) > 0 }

// A half is the part of its row that a bar takes.
type half uint8

const (
	wholeRow half = iota
	upperHalf
	lowerHalf
)

// The styles of bars.
const (
	keyBar     = "lease"
	unheldBar  = "lease unheld" // a key whose client has not acquired the lock, or no longer holds it
	workBar    = "work"
	heldBar    = "held" // the client believes that it holds the lock, and does no work
	pauseBar   = "pause"
	transitBar = "transit" // the client waits for a request that the network has delayed
	emptyBar   = "vacant"
	valueBar   = "stored"
	oldBar     = "stored old"
	damagedBar = "stored ruined"
	downBar    = "dead"
	waitBar    = "wait"
	validBar   = "valid"
)

// A mark is an instant on one row. Its style is a CSS class.
type mark struct {
	row, who int
	at       trace.Time
	style    string
	text     string // of a chip
}

// The styles of marks.
const (
	faultMark   = "bolt"
	tickMark    = "notch" // a renewal or a failed attempt
	flagMark    = "flag"  // a line from a note to the row
	stopMark    = "stop"
	chipMark    = "item"
	badChipMark = "item ruined"
	hitDot      = "call served"
	queryDot    = "call"
	hollowDot   = "call unserved"
	badDot      = "call excess"
)

// An arrow is a read, a write or a copy from one row to another.
type arrow struct {
	from, to, who int
	sent, at      trace.Time
	text          string
	read, lost    bool // a lost arrow ends in a cross
	bad           bool
	guarded       bool // a safeguard has stopped it, and prevented damage
	decisive      bool // it is a read that decides the outcome
}

// An overlap is a period in which two clients are in the critical section.
type overlap struct {
	a, b     int
	from, to trace.Time
}

// A tone selects the color and the sign of a note.
type tone uint8

const (
	plain tone = iota
	fault
	good
	warning
	bad
)

// A note is a label beside a period of one row.
type note struct {
	row      int
	from, to trace.Time
	knownAt  trace.Time // the note is hidden until then
	tone     tone
	below    bool // the preferred side of the row
	centered bool
	inRow    bool     // even as a step, it is written on a narrow row, like the same note on other nodes
	onValue  bool     // it is written on its resource's row, in place of the initial value
	texts    []string // alternatives, longest first

	// Its part in a failure. Unless these say otherwise, faults and warnings are steps of the cause.
	causal  bool // it is a step, although it is neither
	aside   bool // it is no step, such as a wait
	outcome bool // it is the result

	event *trace.Event // the one that it names, which orders the steps of one instant; may be nil

	overlap       bool // it names an overlap
	twoHolders    bool // that overlap is one of two holders, which is written as a tag
	failedRenewal bool // it says that a client works on after a failed renewal

	number  int  // its place among the steps of the cause, or 0
	dropped bool // only the description has it
}

// centerBelow asks for a place below the middle of the note's period.
func (n *note) centerBelow() {
	n.centered = true
	n.below = true
}

// A moment is an instant that the axis should include and set apart from its neighbors. Its name
// identifies it in every run of a control.
type moment struct {
	name     string
	row      int
	at       trace.Time
	optional bool // it matters only if a slider moves it
}

// New returns the chart of a run, or of its beginning. The events must include the Start event and
// must not change. If f has no time range, it is fitted to this run.
func New(events []*trace.Event, say phrase.Catalog, f Frame) *Chart {
	c := &Chart{frame: f, words: say, events: events, start: events[0], history: history.Read(events)}
	c.undone = history.Undone(events)
	for _, e := range events {
		if e.Kind == trace.Violation {
			c.violations = append(c.violations, e)
		} else if trace.IsCrash(e) {
			c.crashes = append(c.crashes, e)
		}
	}

	switch {
	case !c.start.HasTraffic():
		c.readLocks()
	case f.Pile:
		c.readPile()
	default:
		c.readRequests()
	}

	if f.To == 0 {
		c.frame.fit([]*Chart{c}, &Runs{}, sliderRange{})
	}
	return c
}

// Events returns the events that a player has loaded, up to the end of its playback.
func Events(p *player.Player) (events []*trace.Event) {
	for step := range p.Steps() {
		events = append(events, p.StepEvents(step)...)
	}
	return events
}

// maxSummaryClients is the most clients whose lanes are clearer than their boxes.
const maxSummaryClients = 4

// Concludes reports whether p rests where a figure sums up its run with the whole chart: at its last
// pause point, at its end, or on an opening picture that already has a violation. Clients with their
// own mutexes keep their boxes, because lanes do not show a mutex, unless it is the resource that stops them.
func (c *Chart) Concludes(p *player.Player) bool {
	tooManyClients := len(c.start.Clients) > maxSummaryClients && !c.start.HasTraffic()
	if p.Playing() || (c.frame.Local && !c.rejectsWrite()) || tooManyClients {
		return false
	}

	atLastPause := c.frame.Last > 0 && p.Reached() == c.frame.Last
	opensBroken := !p.Moved() && len(c.violations) > 0 && c.violations[0].T <= p.Reached()
	return p.AtEnd() || atLastPause || opensBroken
}

// Rows returns the ids by which a scene can give its rows a role.
func (c *Chart) Rows() (ids []string) {
	for i := range c.rows {
		ids = append(ids, c.rows[i].id)
	}
	return ids
}

func (c *Chart) say(key string, args ...string) string { return c.words.Say("chart."+key, args...) }

// plural translates a phrase with the number n, using its ".one" form if there is one.
func (c *Chart) plural(key string, n int, args ...string) string {
	if n == 1 && c.words.Has("chart."+key+".one") {
		key += ".one"
	}
	return c.say(key, append(args, "n", strconv.Itoa(n))...)
}

// duration formats a duration with the two digits that a picture can show.
func (c *Chart) duration(d trace.Duration) string {
	grain := trace.Duration(1)
	for d/grain >= 100 && grain < trace.Second {
		grain *= 10
	}
	return words.Rounded(c.words, (d+grain/2)/grain*grain)
}

// addRow appends a row. The scene's role for it comes before the other names.
func (c *Chart) addRow(id, icon string, who int, names ...string) int {
	if role := c.frame.role(id); role != "" {
		names = append([]string{role}, names...)
	}
	c.rows = append(c.rows, row{id: id, icon: icon, who: who, names: names})
	return len(c.rows) - 1
}

// rowOf returns the first row with an id, or -1.
func (c *Chart) rowOf(id string) int {
	for i := range c.rows {
		if c.rows[i].id == id {
			return i
		}
	}
	return -1
}

// clientRow returns the row of a client, or -1. A program's key may have the same name.
func (c *Chart) clientRow(name string) int {
	for i := range c.rows {
		if c.rows[i].id == name && c.rows[i].who != nobody {
			return i
		}
	}
	return -1
}

// client returns the index of a client, or nobody. A background task counts as its client.
func (c *Chart) client(name string) int {
	name, _, _ = strings.Cut(name, ".")
	for i := range c.start.Clients {
		if string(c.start.Clients[i].ID) == name {
			return i
		}
	}
	return nobody
}

func (c *Chart) addBar(row, who int, from, to trace.Time, style string, texts ...string) *bar {
	c.bars = append(c.bars, bar{row: row, who: who, from: from, to: to, style: style, texts: texts})
	return &c.bars[len(c.bars)-1]
}

func (c *Chart) addMark(row, who int, at trace.Time, style, text string) {
	c.marks = append(c.marks, mark{row, who, at, style, text})
}

// addNote labels an instant, and returns the note for the caller to adjust. If the note would repeat
// an earlier one, the result is an empty note that is not part of the chart.
func (c *Chart) addNote(row int, at trace.Time, t tone, texts ...string) *note {
	oncePerChart := t == bad || (t != fault && c.rows[row].narrow) || c.start.HasTraffic()
	for i := range c.notes {
		if n := &c.notes[i]; n.texts[0] == texts[0] && (n.row == row || oncePerChart) {
			return new(note)
		}
	}
	c.notes = append(c.notes, note{row: row, from: at, to: at, knownAt: at, tone: t, texts: texts})
	return &c.notes[len(c.notes)-1]
}

// addArrow adds an instantaneous arrow between two rows, in the color of a client.
func (c *Chart) addArrow(from, to, who int, at trace.Time) *arrow {
	c.arrows = append(c.arrows, arrow{from: from, to: to, who: who, sent: at, at: at})
	return &c.arrows[len(c.arrows)-1]
}

// addMoment records an instant. Only the first of each kind on a row can be moved by a slider.
func (c *Chart) addMoment(kind string, row int, at trace.Time) *moment {
	c.moments = append(c.moments, moment{name: kind + " " + c.rows[row].id, row: row, at: at, optional: at == never})
	return &c.moments[len(c.moments)-1]
}

func (c *Chart) moment(name string) *moment {
	for i := range c.moments {
		if m := &c.moments[i]; m.name == name && m.at != never {
			return m
		}
	}
	return nil
}

// next returns the first event after e that matches, or nil.
func (c *Chart) next(e *trace.Event, match func(*trace.Event) bool) *trace.Event {
	after, _ := slices.BinarySearchFunc(c.events, e.Seq+1, func(e *trace.Event, seq int) int { return e.Seq - seq })
	return filter.First(c.events[after:], match)
}

func (c *Chart) violation(rule string) *trace.Event {
	return filter.First(c.violations, func(e *trace.Event) bool { return e.Rule == rule })
}

// timeOf returns the time of an event that may not have happened.
func timeOf(e *trace.Event) trace.Time {
	if e == nil {
		return never
	}
	return e.T
}

func (c *Chart) last() *trace.Event { return c.events[len(c.events)-1] }

// onlyOverlaps reports whether the run is complete, and its clients have overlapped without harm.
// The resource has not had to reject a write either.
func (c *Chart) onlyOverlaps() bool {
	return c.endsAs(trace.VerdictGuarded) && !c.rejectsWrite()
}

// rejectsWrite reports whether a resource rejects or ignores a write.
func (c *Chart) rejectsWrite() bool {
	return slices.ContainsFunc(c.events, func(e *trace.Event) bool { return e.Kind == trace.Write && !applied(e) })
}

// passed reports whether the run is complete and its verdict is ok.
func (c *Chart) passed() bool { return c.endsAs(trace.VerdictOK) }

// goodIfPassed returns the tone of a note that is a success only in a run that has passed.
func (c *Chart) goodIfPassed(otherwise tone) tone {
	if c.passed() {
		return good
	}
	return otherwise
}

// endsAs reports whether the run is complete and has a verdict, which no failed check overrules.
func (c *Chart) endsAs(verdict string) bool {
	return c.last().Verdict == verdict && c.last().Why != trace.EndAsked && !c.frame.Failed
}

func abs[T ~int32 | ~int64](n T) T { return max(n, -n) }
