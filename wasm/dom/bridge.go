//go:build js

package dom

// This file is the Go side of the contract with the page's scripts. web/static/bridge/main.js is
// the other side, and documents every message, event and service: change both together.

import (
	"syscall/js"

	"lockstep/sim/trace"
	"lockstep/wasm/figures"
	"lockstep/wasm/playground"
	"lockstep/web/picture/still"
	"lockstep/web/playback/walltime"
)

// Messages about the whole page.
type (
	keyMsg struct {
		key     figures.Key
		visible []int // indexes of the figures in the viewport, if none has the focus
	}
	addressMsg       struct{}
	leaveMsg         struct{ heading string }
	nudgeMsg         struct{}
	redialMsg        struct{}
	reducedMotionMsg struct{ on bool }
	progressMsg      struct{}
	readOnMsg        struct{}
	questionMsg      struct{ id, action, arg, answer string }
	pushedMsg        struct{ frame []byte }
	followMsg        struct{ to playground.Standing }
)

// Messages to a figure.
type (
	actionMsg struct{ action, arg string }
	scrubMsg  struct{ value int }
	dropMsg   struct{}
	speedMsg  struct{ factor string }
	widthMsg  struct{ pixels int }
	goToMsg   struct {
		at         trace.Time
		prediction string
	}
	variantMsg struct {
		run string
		at  trace.Time
	}
	compareMsg       struct{ changes, label, otherLabel string }
	selectEventMsg   struct{ seq int }
	readSelectionMsg struct{ result selection }
)

// Messages to a stage.
type (
	formMsg struct {
		name   string
		fields []playground.Field
	}
	closedMsg      struct{ dialog string }
	resizedMsg     struct{}
	detailMsg      struct{ level still.Detail }
	sceneMsg       struct{}
	openVariantMsg variantMsg
	presentMsg     struct {
		at      trace.Time
		animate bool
	}
	panMsg  struct{ pixels int }
	zoomMsg struct{ percent, x int }
	seekMsg struct{ x int }
)

// decode returns one of the message types above, or nil for an unknown name.
func decode(name string, args []js.Value) any {
	text := func(i int) string { return args[i].String() }
	num := func(i int) int { return integer(args[i]) }

	switch name {
	case "key":
		return decodeKey(args)
	case "address":
		return addressMsg{}
	case "leave":
		return leaveMsg{text(0)}
	case "nudge":
		return nudgeMsg{}
	case "redial":
		return redialMsg{}
	case "still":
		return reducedMotionMsg{args[0].Bool()}
	case "kept":
		return progressMsg{}
	case "read-on":
		return readOnMsg{}
	case "block":
		return questionMsg{text(0), text(1), text(2), text(3)}
	case "pushed":
		return pushedMsg{bytesOf(args[0])}
	case "follow":
		return followMsg{decodePlayhead(text(0), args[1])}
	case "do":
		return actionMsg{text(0), text(1)}
	case "scrubber":
		return scrubMsg{number(args[0])}
	case "drop":
		return dropMsg{}
	case "speed":
		return speedMsg{text(0)}
	case "width":
		return widthMsg{num(0)}
	case "go-to":
		return goToMsg{trace.Time(num(0)), text(1)}
	case "variant":
		return variantMsg{text(0), trace.Time(num(1))}
	case "compare":
		return compareMsg{text(0), text(1), text(2)}
	case "select-event":
		return selectEventMsg{num(0)}
	case "read-selection":
		return readSelectionMsg{selection{args[0]}}
	case "form":
		return formMsg{text(0), decodeFields(args[1])}
	case "closed":
		return closedMsg{text(0)}
	case "resized":
		return resizedMsg{}
	case "detail":
		return detailMsg{still.Detail(text(0))}
	case "scene":
		return sceneMsg{}
	case "open-variant":
		return openVariantMsg{text(0), trace.Time(num(1))}
	case "present":
		return presentMsg{trace.Time(num(0)), args[1].Bool()}
	case "pan":
		return panMsg{num(0)}
	case "zoom":
		return zoomMsg{num(0), num(1)}
	case "seek":
		return seekMsg{num(0)}
	}
	return nil
}

func decodeKey(args []js.Value) keyMsg {
	m := keyMsg{key: figures.Key{
		Name:      args[0].String(),
		Shift:     args[1].Bool(),
		Control:   args[2].Bool(),
		Modified:  args[3].Bool(),
		Composing: args[4].Bool(),
		On:        figures.On(integer(args[5])),
	}}
	visible := args[6]
	for i := range visible.Length() {
		m.visible = append(m.visible, visible.Index(i).Int())
	}
	return m
}

// integer returns 0 if v is not a number. A panic would stop the viewer until a reload.
func integer(v js.Value) int {
	if v.Type() != js.TypeNumber {
		return 0
	}
	return v.Int()
}

func decodePlayhead(fragment string, v js.Value) playground.Standing {
	return playground.Standing{
		Runs:     fragment,
		At:       walltime.Span(integer(v.Get("at"))),
		T:        trace.Time(integer(v.Get("t"))),
		Happened: integer(v.Get("happened")),
		Playing:  v.Get("playing").Truthy(),
		Speed:    integer(v.Get("speed")),
		Animate:  v.Get("animate").Truthy(),
	}
}

// decodeFields reads a flat array of name, value and default for each field of a form.
func decodeFields(array js.Value) []playground.Field {
	fields := make([]playground.Field, array.Length()/3)
	for i := range fields {
		fields[i] = playground.Field{
			Name:  array.Index(3 * i).String(),
			Value: array.Index(3*i + 1).String(),
			Usual: array.Index(3*i + 2).String(),
		}
	}
	return fields
}

// selection is the result of a readSelectionMsg.
type selection struct{ object js.Value }

func (s selection) setRun(link string)    { s.object.Set("run", link) }
func (s selection) setEvent(seq int)      { s.object.Set("event", seq) }
func (s selection) setSince(seq int)      { s.object.Set("since", seq) }
func (s selection) setHidden(hidden bool) { s.object.Set("hidden", hidden) }

// host holds the services of the page's scripts.
type host struct {
	figures js.Value // array of figure elements
	root    string   // base URL of the server
	early   js.Value // the socket that the page has opened; undefined if there is none, or once it is taken

	// Functions of the scripts, under their names there.
	next, keep, find js.Value // element handles
	buffer, apply    js.Value // batches of DOM changes
	load, save       js.Value // local storage
	stored, store    js.Value // session storage
	emit, listen     js.Value // events to the page, and messages from it
	href, address    js.Value // reading and writing the URL
	lesson, copy     js.Value

	bytes js.Value // JavaScript buffer that batches are copied to
	size  int      // its length
}

// newHost takes over the global lockstep, which the page has no more use for.
func newHost() *host {
	const name = "lockstep"
	o := js.Global().Get(name)
	js.Global().Delete(name)
	h := &host{
		figures: o.Get("figures"),
		root:    o.Get("root").String(),
		early:   o.Get("early"),
		next:    o.Get("next"),
		keep:    o.Get("keep"),
		find:    o.Get("find"),
		buffer:  o.Get("buffer"),
		apply:   o.Get("apply"),
		load:    o.Get("load"),
		save:    o.Get("save"),
		stored:  o.Get("stored"),
		store:   o.Get("store"),
		lesson:  o.Get("lesson"),
		href:    o.Get("href"),
		address: o.Get("address"),
		copy:    o.Get("copy"),
		emit:    o.Get("emit"),
		listen:  o.Get("listen"),
	}
	h.grow(0)
	return h
}

// noFigure is the target of a message about the whole page.
const noFigure = -1

// receive passes every message to handle, with the index of its figure. If handle returns
// true for a key, the browser's default action is prevented.
func (h *host) receive(handle func(figure int, message any) bool) {
	h.listen.Invoke(js.FuncOf(func(_ js.Value, args []js.Value) any {
		return handle(args[1].Int(), decode(args[0].String(), args[2:]))
	}))
}

func (h *host) emitMoved(to playground.Standing, byUser bool) {
	playhead := map[string]any{
		"at":       int(to.At),
		"t":        int(to.T),
		"happened": to.Happened,
		"playing":  to.Playing,
		"speed":    to.Speed,
		"animate":  to.Animate,
	}
	h.emit.Invoke("moved", map[string]any{"fragment": to.Runs, "playhead": playhead, "byUser": byUser})
}

func (h *host) emitDeselected(figure js.Value) {
	h.emit.Invoke("deselected", map[string]any{"figure": figure})
}

// register assigns a handle to el.
func (h *host) register(el js.Value) element {
	h.keep.Invoke(el)
	return element(h.next.Invoke().Int() - 1)
}

// all assigns consecutive handles to the descendants of root that match selector.
func (h *host) all(root js.Value, selector string) (first element, count int) {
	first = element(h.next.Invoke().Int())
	return first, h.find.Invoke(root, selector).Int()
}

// first is like all, but returns only the first handle, or noElement.
func (h *host) first(root js.Value, selector string) element {
	first, count := h.all(root, selector)
	if count == 0 {
		return noElement
	}
	return first
}

// flush applies a batch of changes to the page and empties it.
func (h *host) flush(w *batch) {
	if len(w.b) == 0 {
		return
	}
	if len(w.b) > h.size {
		h.grow(len(w.b))
	}
	js.CopyBytesToJS(h.bytes, w.b)
	h.apply.Invoke(len(w.b))
	w.b = w.b[:0]
}

func (h *host) grow(size int) {
	h.bytes = h.buffer.Invoke(size)
	h.size = h.bytes.Get("length").Int()
}
