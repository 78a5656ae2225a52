package playground

import (
	"slices"

	"lockstep/wasm/playground/paste"
)

// followSession moves the prompt to the server that a paste has left redis-cli connected to, unless that is "".
// The prompt leaves an earlier session once the visitor has selected another node. It stays at a selected
// sentinel too, whose visitor is about to ask for the new primary.
func (c *console) followSession(selected, opened string) {
	c.selected = selected
	switch {
	case opened != "":
		c.session = opened
		c.moveToSession()
	case selected == c.terminal.session:
		return
	case c.playback.shown.isSentinel(selected):
		c.stayAt(selected)
	default:
		c.terminal.session = ""
	}
}

// stayAt keeps the prompt at a node that the visitor has chosen, even when another one becomes the primary.
func (c *console) stayAt(node string) {
	c.selected = node
	c.session = node
	c.terminal.session = node
}

// moveToSession selects the node of the session's server, if it has one.
func (c *console) moveToSession() {
	c.terminal.session = c.promptTargets()[c.cluster().NodeOf(c.session)]
	if c.terminal.session != "" {
		c.view.SetValue(ConsoleNode, c.terminal.session)
	}
}

// openSession accepts a text that has a session and no command, such as "redis-cli -p 6380". If it has other
// lines, it returns to the prompt, because the log gets no entry that could quote them.
func (c *console) openSession(p paste.Paste, text string) {
	sentences := []string{c.phrases.Say("viewer.paste.session", "node", c.terminal.session)}
	var notRun []paste.Omission
	for _, o := range p.Omissions {
		if o.Reason == paste.NeedlessOption {
			sentences = append(sentences, c.describeOmission(o))
		} else {
			notRun = append(notRun, o)
		}
	}
	if len(notRun) == 0 {
		c.tell(c.joinSentences(sentences))
		return
	}

	c.refuse(text, c.joinSentences(append(sentences, c.describeEmptyPaste(notRun))))
	c.returned = slices.DeleteFunc(c.returned, func(line string) bool {
		opening, _ := paste.Read(line, c.cluster(), c.place)
		return opening.OpenSession != ""
	})
}

// startOver forgets the answers, and ends the session.
func (c *console) startOver() {
	if len(c.history.tree.Addresses()) > 0 {
		c.history.clearAddresses()
		c.saveAddresses()
	}
	if nodes := c.terminal.nodes; c.terminal.session != "" && len(nodes) > 0 {
		c.view.SetValue(ConsoleNode, nodes[0])
	}
	c.cancelPaste()
	c.terminal.session = ""
	c.place = paste.Place{}
	c.returned = nil
}

// cancelPaste ends whatever a paste waits for, and removes its sleeps from the log, because its run is gone.
func (c *console) cancelPaste() {
	c.cancelQuestion()
	c.cancelSleep()
	c.forgetHeld()
	c.terminal.forgetLocalAfter(0)
}
