package motion

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"lockstep/internal/picture/labels"
	"lockstep/sim/trace"
	"lockstep/sim/unseen"
	"lockstep/web/draw"
	"lockstep/web/thing"
)

// An empty cluster's nodes have the picture to themselves, and list all their keys.
const (
	keyListTop    = 30  // below the node's header
	keyListMargin = 38  // the height of a node without its keys
	minKeyWithTTL = 120 // the width in which a key and its TTL share a line
	keyTTLWidth   = 64
)

// enlargeNodes sizes the row of an empty cluster's nodes.
func (f *Frame) enlargeNodes(r *row, inner float64) {
	lines := 3.
	if f.o.Wide {
		lines = 4
	}
	switch {
	case len(f.nodes) == 1:
		r.w = 320
	case len(f.nodes) > 2:
		r.columns, lines = columns(len(f.nodes), 3), 2
		r.w = share(inner, r.columns, inner/70, 170)
	}
	r.h = keyListMargin + lines*keyHeight
}

// powerButtons returns the targets of an empty cluster's nodes. A running node has only its power
// button, because people press the keys that it lists.
func (f *Frame) powerButtons() (targets []Target) {
	for i := range f.st.Nodes {
		n := &f.st.Nodes[i]
		node, b := thing.Thing{Kind: thing.Node, Name: string(n.ID)}, f.boxes[string(n.ID)]
		if n.Down {
			targets = append(targets, Target{node, b.units()})
		} else if n.Role != trace.RoleSentinel {
			targets = append(targets, Target{node, around(point{b.right(), b.y}, 0)})
		}
	}
	return targets
}

// keyList draws the keys that a node has, or as many of the latest as fit on its card.
func (f *Frame) keyList(n *trace.NodeState, card box) {
	line := box{card.x + card.w/20, card.y + keyListTop, card.w * .9, keyHeight}
	keys := slices.DeleteFunc(slices.Clone(n.Keys), func(k trace.HeldKey) bool { return f.hasExpired(n, &k) })
	if len(keys) == 0 && !n.Down {
		f.say("muted mid", line.midX(), card.midY()+8, line.w, labels.Say("motion.keys.none"))
	}
	onlyKey := len(keys) == 1
	if lines := int(card.h-keyListMargin) / keyHeight; len(keys) > lines {
		slices.SortStableFunc(keys, func(a, b trace.HeldKey) int { return cmp.Compare(b.Set, a.Set) })
		f.say("muted", line.x, card.bottom()-22, line.w, labels.Say("motion.keys.more", "n", strconv.Itoa(len(keys)-lines+1)))
		keys = keys[:lines-1]
	}
	for i := range keys {
		f.listedKey(n, &keys[i], line, onlyKey)
		line.y += keyHeight
	}
}

// listedKey draws a key with its value and TTL. On a narrow card, only a lone key has room for the latter.
func (f *Frame) listedKey(n *trace.NodeState, k *trace.HeldKey, line box, onlyKey bool) {
	f.group("owned "+f.valueColor(k), f.stored(n, k).over(300))
	defer f.close()
	width := line.w
	if !k.Stays && !n.Down {
		f.meter(box{line.x, line.y + 21, line.w, 4}, ttl(n, k), f.fullTTL(n, k))
		if line.w >= minKeyWithTTL {
			width -= keyTTLWidth
			f.timer("toned end", line.right(), line.y+10, keyTTLWidth+16, "scene.seconds", ttl(n, k))
		} else if onlyKey {
			f.timer("toned end", line.right(), line.y+38, line.w, "scene.seconds", ttl(n, k))
		}
	}
	value := k.Value
	if text, err := strconv.Unquote(value); err == nil && strings.Contains(value, `\x`) && utf8.ValidString(text) {
		value = text // the trace escapes Chinese
	}
	name := f.fit("strong", max(width*.6, width-pillWidth(value)), labels.Literal(unseen.Escape(k.Name)))
	f.say("toned strong", line.x, line.y+10, width, labels.Literal(name+" = "+unseen.Escape(value)))
}

// valueColor returns the class of a key's value. Rival values of one key get the clients' colors in
// the order in which they were first typed.
func (f *Frame) valueColor(k *trace.HeldKey) string {
	var earlier []string
	for _, cue := range f.o.Moment.Script.Cues {
		for _, other := range cue.Keys {
			switch {
			case other.Name != k.Name || other.PTTL == trace.Gone:
			case other.Value == k.Value:
				return draw.ClassOf(len(earlier))
			case !slices.Contains(earlier, other.Value):
				earlier = append(earlier, other.Value)
			}
		}
	}
	return draw.ClassOf(0)
}
