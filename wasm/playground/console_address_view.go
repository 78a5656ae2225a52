package playground

import (
	"slices"
	"strconv"

	"lockstep/sim/trace"
	"lockstep/wasm/playground/paste"
	"lockstep/web/playground/runtree"
)

// The empty cluster that has most nodes.
const (
	largestCluster     = "try-five-nodes"
	largestClusterSize = 5
)

// addressList returns the answers, each as a button that asks again.
func (c *console) addressList() (h html) {
	for i, a := range c.addresses() {
		h.write(`<button type="button" data-do="console-address" data-arg="%" title="%"><b>%</b> %</button> `,
			strconv.Itoa(i), c.phrases.Say("viewer.address.change"), c.nodeName(a), clipTo(paste.ShortAddress(a.Name), maxQuotedLine))
	}
	return h
}

func (c *console) nodeName(a runtree.Address) string {
	if node := c.playback.shown.nodeOf(a); node != paste.Sentinel {
		return node
	}
	return c.phrases.Say("viewer.address.role.sentinel")
}

// questionMarkup returns the open question, with a row of buttons for each name.
func (c *console) questionMarkup() (h html) {
	q, l := &c.question, c.playback.shown
	if len(q.servers) == 0 || !l.player.Ready() {
		return nil
	}

	h.write(`<header><p id="console-question">%</p>`, c.phrases.Say("viewer.address.question"))
	h.write(`<button class="btn" type="button" data-do="console-cancel">%</button></header>`, c.phrases.Say("viewer.address.cancel"))

	if c.lacksNodes() {
		target := "_self"
		if c.inRoom { // the visitor stays in the room
			target = "_blank"
		}
		address := languageRoot(c.page.Address(), c.playback.figure.Scene().Lang) + "play/" + largestCluster
		h.write(`<a href="%" target="%">%</a>`, address, target, c.phrases.Say("viewer.address.more"))
	}

	suggestions := c.suggestions()
	if len(suggestions) > 0 {
		h.write(`<button class="btn suggested" type="button" data-do="console-suggested">%</button>`, c.describeSuggestions(suggestions))
	}

	for row, server := range q.servers {
		h.write(`<fieldset tabindex="-1" aria-describedby="console-question"><legend>%</legend>`, clipTo(server.Name, maxQuotedLine))
		for i, answer := range l.possibleAnswers() {
			answer.Name = server.Name
			class := "btn"
			if slices.Contains(suggestions, answer) {
				class = "btn suggested"
			}
			h.write(`<button class="%" type="button" data-do="console-choose" data-arg="% %" aria-pressed="%">%</button>`,
				class, strconv.Itoa(row), strconv.Itoa(i), strconv.FormatBool(slices.Contains(q.choices, answer)), c.answerLabel(l.nodeOf(answer)))
		}
		h.write(`</fieldset>`)
	}
	return h
}

// lacksNodes reports whether the answers have used up the Redis nodes while the paste needs another, and
// a larger cluster would have one.
func (c *console) lacksNodes() bool {
	needsNode := slices.ContainsFunc(c.question.unanswered(), func(s paste.Server) bool { return !s.MayBeSentinel })
	hasLarger := len(c.playback.shown.redisNodes()) < largestClusterSize
	return c.question.text != "" && needsNode && hasLarger && c.freeNodes() == 0
}

func (c *console) answerLabel(node string) string {
	if node == paste.Sentinel {
		return c.phrases.Say("viewer.address.sentinel")
	}
	return node + " " + c.roleOf(c.playback.shown.player.State().Node(trace.NodeID(node)))
}

// roleOf describes a node at the playhead.
func (c *console) roleOf(n *trace.NodeState) string {
	switch {
	case n.Down:
		return c.phrases.Say("viewer.address.role.down")
	case n.Role == trace.RoleSentinel:
		return c.phrases.Say("viewer.address.role.sentinel")
	case n.Follows != "":
		return c.phrases.Say("viewer.address.role.replica")
	}
	return c.phrases.Say("viewer.address.role.primary")
}
