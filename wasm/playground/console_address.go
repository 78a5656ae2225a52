package playground

import (
	"slices"
	"strconv"
	"strings"

	"lockstep/wasm/playground/paste"
	"lockstep/web/playground/runtree"
)

// maxAddresses limits the answers that a link holds.
const maxAddresses = 30

// A question asks which node each of some addresses or labels means. The zero question is closed.
type question struct {
	servers []paste.Server
	choices []runtree.Address // so far; they count once every server has one

	// The paste that then runs, or "" if the question changes an earlier answer.
	text       string
	transcript []string // see paste.Source.Transcript
	selected   string
}

// possibleAnswers returns what an address may mean in a run, as answers without a name. A run without
// sentinels still has one for a sentinel, whose lines are then skipped.
func (l *loadedRun) possibleAnswers() (answers []runtree.Address) {
	for i := range l.redisNodes() {
		answers = append(answers, runtree.Address{Node: i})
	}
	for i := range max(len(l.sentinels()), 1) {
		answers = append(answers, runtree.Address{Node: i, Sentinel: true})
	}
	return answers
}

// nodeOf returns the node or the sentinel that an answer means, or else [paste.Sentinel] or "".
func (l *loadedRun) nodeOf(a runtree.Address) string {
	nodes := l.redisNodes()
	if a.Sentinel {
		nodes = l.sentinels()
	}
	switch {
	case a.Node < len(nodes):
		return nodes[a.Node]
	case a.Sentinel && len(nodes) == 0:
		return paste.Sentinel
	}
	return ""
}

// addresses returns the answers that fit the shown run.
func (c *console) addresses() []runtree.Address { return c.playback.shown.fittingAnswers(c.history) }

// fittingAnswers returns the answers that fit a run. An earlier release took "s1" for a label.
func (l *loadedRun) fittingAnswers(h *history) []runtree.Address {
	if !l.player.Ready() {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(h.tree.Addresses()), func(a runtree.Address) bool {
		return l.nodeOf(a) == "" || l.isSentinel(a.Name)
	})
}

// cluster returns the shown run's nodes, with the reader's answers.
func (c *console) cluster() paste.Cluster {
	cluster := paste.Cluster{Answers: map[string]string{}}
	cluster.HasSentinels = c.playback.shown.player.Ready() && len(c.playback.shown.sentinels()) > 0
	for name := range c.promptTargets() {
		cluster.Nodes = append(cluster.Nodes, name)
	}
	for _, a := range c.addresses() {
		cluster.Answers[a.Name] = c.playback.shown.nodeOf(a)
	}
	return cluster
}

// ask holds a paste back until its unknown servers have nodes. The only node of a run needs no question,
// unless it has an address already.
func (c *console) ask(p paste.Paste, selected, text string) {
	l := c.playback.shown
	switch {
	case !l.player.Ready():
		c.refuse(text, c.phrases.Say("viewer.console.wait"))
		return
	case len(l.redisNodes()) == 0:
		c.refuse(text, c.explain(errNoRedis))
		return
	case len(c.addresses())+len(p.Unknown) > maxAddresses:
		c.refuse(text, c.phrases.Say("viewer.address.many", "n", strconv.Itoa(maxAddresses)))
		return
	}

	c.message = ""
	c.question = question{text: text, transcript: c.transcribe(p.Source, selected), selected: selected}
	isFree := len(l.redisNodes()) == 1 && c.freeNodes() == 1
	for _, server := range p.Unknown {
		if isFree && !server.MayBeSentinel && !isNodeName(server.Name) {
			c.question.choices = []runtree.Address{{Name: server.Name}}
			isFree = false
		} else {
			c.question.servers = append(c.question.servers, server)
		}
	}
	c.finishIfAnswered()
}

// isNodeName reports whether a label is like "n2", which was copied from a larger cluster's log.
func isNodeName(label string) bool { return strings.TrimRight(label, "0123456789") == "n" }

// freeNodes returns the number of Redis nodes that neither an answer nor a choice has taken.
func (c *console) freeNodes() (free int) {
	taken := append(c.addresses(), c.question.choices...)
	for node := range c.playback.shown.redisNodes() {
		if !slices.ContainsFunc(taken, func(a runtree.Address) bool { return !a.Sentinel && a.Node == node }) {
			free++
		}
	}
	return free
}

// unanswered returns the servers without a choice.
func (q *question) unanswered() []paste.Server {
	return slices.DeleteFunc(slices.Clone(q.servers), func(s paste.Server) bool {
		return slices.ContainsFunc(q.choices, func(a runtree.Address) bool { return a.Name == s.Name })
	})
}

// choose handles a button of the question. Its argument is the row and the index of a possible answer, as in "0 1".
func (c *console) choose(arg string) {
	rowText, answerText, _ := strings.Cut(arg, " ")
	row, index := parseIndex(rowText), parseIndex(answerText)
	if row < 0 || row >= len(c.question.servers) || !c.playback.shown.player.Ready() {
		return
	}
	answers := c.playback.shown.possibleAnswers()
	if index < 0 || index >= len(answers) {
		return
	}

	choice := answers[index]
	choice.Name = c.question.servers[row].Name
	c.question.choices = slices.DeleteFunc(c.question.choices, func(a runtree.Address) bool { return a.Name == choice.Name })
	c.question.choices = append(c.question.choices, choice)
	c.finishIfAnswered()
}

// finishIfAnswered stores the choices and runs the paste, once every server has a choice.
func (c *console) finishIfAnswered() {
	q := c.question
	if len(q.unanswered()) > 0 {
		return
	}

	c.question = question{}
	for _, a := range q.choices {
		c.history.setAddress(a)
		if a.Name == c.session && c.terminal.session != "" {
			c.moveToSession()
		}
	}
	c.saveAddresses()
	c.submit(q.selected, q.text)
}

// askAgain opens the question for the answer that has an index.
func (c *console) askAgain(arg string) {
	c.cancelQuestion()
	if i, all := parseIndex(arg), c.addresses(); i >= 0 && i < len(all) {
		c.question.servers = []paste.Server{{Name: all[i].Name}}
	}
}

// cancelQuestion closes the question, and returns its paste to the prompt.
func (c *console) cancelQuestion() {
	if text := c.question.text; text != "" {
		c.refuse(text, c.phrases.Say("viewer.address.cancelled"))
	}
	c.question = question{}
}

// saveAddresses stores the answers in the page's link.
func (c *console) saveAddresses() {
	if c.playback.incoming == nil { // otherwise that run writes the link when it is shown
		c.address.write(false)
	}
}
