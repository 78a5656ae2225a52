package playground

import (
	"slices"
	"strings"

	"lockstep/wasm/playground/paste"
	"lockstep/web/playground/runtree"
	"lockstep/web/text/words"
)

// usualAnswers maps ports to what they usually mean in a tutorial. The visitor must still confirm them.
var usualAnswers = map[string]runtree.Address{"6379": {Node: 0}, "6380": {Node: 1}, "26379": {Sentinel: true}}

// suggestions returns the usual answers for the rows without a choice, unless another name has taken them.
func (c *console) suggestions() (suggested []runtree.Address) {
	if !c.playback.shown.player.Ready() {
		return nil
	}

	for _, server := range c.question.unanswered() {
		_, port, _ := paste.SplitAddress(server.Name)
		answer, isUsual := usualAnswers[port]
		fits := c.playback.shown.nodeOf(answer) != "" && answer.Sentinel == server.MayBeSentinel
		isTaken := slices.ContainsFunc(slices.Concat(c.addresses(), c.question.choices, suggested), func(a runtree.Address) bool {
			return a.Node == answer.Node && a.Sentinel == answer.Sentinel
		})
		if isUsual && fits && !isTaken && (answer.Sentinel || c.portTellsApart(server.Name)) {
			answer.Name = server.Name
			suggested = append(suggested, answer)
		}
	}
	return suggested
}

// portTellsApart reports whether an address is on a host that has several servers. In containers, each node has the
// port 6379, so "redis-replica:6379" must not be taken for the primary.
func (c *console) portTellsApart(address string) bool {
	host, _, _ := paste.SplitAddress(address)
	isNeighbor := func(s paste.Server) bool {
		return s.Name != address && strings.HasPrefix(s.Name, host+":") && !s.MayBeSentinel
	}
	return paste.IsLoopback(host) || slices.ContainsFunc(c.question.servers, isNeighbor)
}

// chooseSuggested takes the suggestion of each row that has one.
func (c *console) chooseSuggested() {
	if suggestions := c.suggestions(); len(suggestions) > 0 {
		c.question.choices = append(c.question.choices, suggestions...)
		c.finishIfAnswered()
	}
}

// describeSuggestions returns the label of the button that takes them.
func (c *console) describeSuggestions(suggestions []runtree.Address) string {
	var pairs []string
	for _, a := range suggestions {
		_, port, _ := paste.SplitAddress(a.Name)
		pairs = append(pairs, c.phrases.Say("viewer.address.pair", "node", c.nodeName(a), "port", port))
	}
	return c.phrases.Say("viewer.address.suggested", "list", words.List(c.phrases, pairs))
}
