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
	count := len(keys)
	if lines := int(card.h-keyListMargin) / keyHeight; count > lines {
		slices.SortStableFunc(keys, func(a, b trace.HeldKey) int { return cmp.Compare(b.Set, a.Set) })
		f.say("muted", line.x, card.bottom()-22, line.w, labels.Say("motion.keys.more", "n", strconv.Itoa(count-lines+1)))
		keys = keys[:lines-1]
	}
	spare := card.h - keyListMargin - float64(count*keyHeight)
	for i := range keys {
		height := f.listedKey(n, &keys[i], line, count == 1, spare >= lineHeight)
		line.y, spare = line.y+height, spare-(height-keyHeight)
	}
}

// listedKey draws a key with its value and TTL, and returns their height. If mayWrap is set, a long
// name gets a line of its own. On a narrow card, only a lone key has room for its TTL.
func (f *Frame) listedKey(n *trace.NodeState, k *trace.HeldKey, line box, onlyKey, mayWrap bool) float64 {
	f.group("owned "+f.valueColor(k), f.stored(n, k).over(300))
	defer f.close()
	name, value := unseen.Escape(k.Name), typedValue(k)
	countsDown, width, height := !k.Stays && !n.Down, line.w, float64(keyHeight)
	if countsDown && line.w >= minKeyWithTTL {
		width -= keyTTLWidth
	}
	if mayWrap && !f.fits("strong", width, labels.Literal(name+" = "+value)) {
		name = f.fit("strong", line.w-TextWidth("strong", " ="), labels.Literal(name))
		f.say("toned strong", line.x, line.y+10, line.w, labels.Literal(name+" ="))
		line.y, height = line.y+lineHeight, height+lineHeight
	} else {
		name = f.fit("strong", max(width*.6, width-pillWidth(value)), labels.Literal(name))
		value = name + " = " + value
	}
	f.say("toned strong", line.x, line.y+10, width, labels.Literal(value))
	if !countsDown {
		return height
	}
	f.meter(box{line.x, line.y + 21, line.w, 4}, ttl(n, k), f.fullTTL(n, k))
	if line.w >= minKeyWithTTL {
		f.timer("toned end", line.right(), line.y+10, keyTTLWidth+16, "scene.seconds", ttl(n, k))
	} else if onlyKey {
		f.timer("toned end", line.right(), line.y+38, line.w, "scene.seconds", ttl(n, k))
	}
	return height
}

// typedValue returns a key's value as it was typed. The trace escapes Chinese.
func typedValue(k *trace.HeldKey) string {
	if text, err := strconv.Unquote(k.Value); err == nil && strings.Contains(k.Value, `\x`) && utf8.ValidString(text) {
		return unseen.Escape(text)
	}
	return unseen.Escape(k.Value)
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
