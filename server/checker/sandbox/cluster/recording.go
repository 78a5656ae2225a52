package cluster

import (
	"bufio"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"hash"
	"io"
	"slices"
	"unicode/utf8"

	"lockstep/sim/run"
	"lockstep/sim/run/runjson"
	"lockstep/sim/trace"
	"lockstep/sim/world"
)

// Limits of a recording. The session continues after it reaches one.
const (
	maxEntries       = 250_000
	maxRecordedBytes = 64 << 20
	maxDuration      = trace.Time(24 * 60 * trace.Minute)

	argOverhead = 16 // bytes that each argument counts toward maxRecordedBytes, besides its text
)

const (
	formatName    = "lockstep-sandbox"
	formatVersion = 1
)

// The kinds of input.
const (
	inputDial   = "dial"
	inputSend   = "send"
	inputHangup = "hangup"
	inputExit   = "exit"

	// These come only from a check, which starts the processes and provides their work.
	inputLaunch = "launch"
	inputEnter  = "enter"
	inputLeave  = "leave"
	inputKill   = "kill"
)

// header is the first line of a recording file.
type header struct {
	Format  string     `json:"format"`
	Version int        `json:"version"`
	Engine  string     `json:"engine"`
	Entries int        `json:"entries"`
	End     trace.Time `json:"end"`
	Hash    string     `json:"hash"`
	Setup
}

// An entry is one later line: either an input from a client or an injected action.
type entry struct {
	T       trace.Time      `json:"t"`
	Input   string          `json:"input,omitempty"`
	Conn    int             `json:"conn,omitempty"`
	Program int             `json:"program,omitempty"`
	Server  trace.NodeID    `json:"server,omitempty"`
	Name    string          `json:"name,omitempty"`
	Fence   int64           `json:"fence,omitempty"`
	Why     string          `json:"why,omitempty"`
	Args    []string        `json:"args,omitempty"`
	Base64  [][]byte        `json:"base64,omitempty"` // replaces Args in a file if any argument is not UTF-8
	Action  json.RawMessage `json:"action,omitempty"`
}

type recording struct {
	entries []entry
	bytes   int
	full    bool
	end     trace.Time // when the recording became full

	sum     hash.Hash
	encoder trace.Encoder
	encoded []byte
}

func newRecording() recording { return recording{sum: sha256.New()} }

func (r *recording) hashEvent(e *trace.Event) {
	if r.full || e.Kind == trace.Start { // Start has the engine version, which may differ
		return
	}
	if e.Seq%256 == 0 {
		r.encoder.Reset() // keeps the encoder's table of strings from growing without limit
	}
	r.encoded = r.encoder.Append(r.encoded[:0], e)
	r.sum.Write(r.encoded)
}

// record adds an input or action to the recording, and must be called before that takes effect. It
// first runs the simulation steps that are due, so that the order of events does not depend on how
// often the caller has called Advance.
func (c *Cluster) record(e entry) {
	c.Advance(c.Now())
	r := &c.recording
	if r.full {
		return
	}

	r.bytes += len(e.Action) + len(e.Name) + len(e.Why)
	for _, arg := range e.Args {
		r.bytes += argOverhead + len(arg)
	}
	if len(r.entries) == maxEntries || r.bytes > maxRecordedBytes {
		c.StopRecording()
		return
	}
	e.T = c.Now()
	r.entries = append(r.entries, e)
}

func (c *Cluster) recordAction(a run.Action) { c.record(entry{Action: runjson.Append(nil, a)}) }

// StopRecording ends the recording. The session continues.
func (c *Cluster) StopRecording() {
	c.recording.full = true
	c.recording.end = c.Now()
	c.feed.MarkFull()
}

// A Recording is an immutable copy of a session's inputs and actions.
type Recording struct {
	header  header
	entries []entry
}

// Recording returns the session so far, or up to when the recording became full.
func (c *Cluster) Recording() *Recording {
	c.Advance(c.Now())
	r := &c.recording
	h := header{
		Format:  formatName,
		Version: formatVersion,
		Engine:  world.Version,
		Entries: len(r.entries),
		End:     c.Now(),
		Hash:    hex.EncodeToString(r.sum.Sum(nil)[:16]),
		Setup:   c.setup,
	}
	if r.full {
		h.End = r.end
	}
	return &Recording{h, r.entries}
}

// Save writes the recording as JSON Lines.
func (r *Recording) Save(w io.Writer) error {
	buffered := bufio.NewWriter(w)
	out := json.NewEncoder(buffered)
	out.SetEscapeHTML(false)
	if err := out.Encode(r.header); err != nil {
		return err
	}
	for _, e := range r.entries {
		if slices.ContainsFunc(e.Args, func(arg string) bool { return !utf8.ValidString(arg) }) {
			for _, arg := range e.Args {
				e.Base64 = append(e.Base64, []byte(arg))
			}
			e.Args = nil
		}
		if err := out.Encode(e); err != nil {
			return err
		}
	}
	return buffered.Flush()
}
