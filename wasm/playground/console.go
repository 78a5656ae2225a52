package playground

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"lockstep/sim/redis/resp"
	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/wasm/playground/paste"
	"lockstep/web/playground/runtree"
	"lockstep/web/playground/tap"
	"lockstep/web/text/phrase"
	"lockstep/web/text/rediscli"
)

// maxQueuedCommands limits a paste, together with the commands that still wait for their turn.
const maxQueuedCommands = 20

// commandGap is the least time between an empty cluster's last action and its next command, so that
// a pasted write reaches a healthy replica before the next command reads it there.
const commandGap = 20 * trace.Millisecond

// console makes each command that is typed in the terminal an action of the run. It sends one at a
// time, and returns to the prompt those that cannot run.
type console struct {
	view     View
	page     Page
	phrases  phrase.Catalog
	playback *playback
	history  *history
	cache    *runCache
	editor   *editor
	terminal *terminal
	address  *addressBar
	inRoom   bool
	resumed  bool // see resume

	question question
	place    paste.Place // where the last paste has ended
	selected string      // the node at the prompt when the visitor last sent a text or chose one
	session  string      // the server of the last pasted session; see terminal.session

	queue    []typedCommand // typed, but not yet part of the run
	sent     *typedCommand  // the command whose run is loading, or nil
	sentLink string         // the run of the last command

	heldBy *run.Action // the WAIT whose reply the queue waits for, or nil; see holdForWait
	playOn bool        // a command was just typed or sent, so a paused run may move on to that reply

	sleep  *sleep     // that the queue waits for, or nil
	wokeAt trace.Time // the end of the last sleep

	held      paste.Source // the waiting lines that were returned to the prompt; see hold
	stoppedAt string       // the notice of the stop that has returned them, or ""
	returned  []string     // the lines that were returned to the prompt since the last command

	message     string // see tell
	messageLink string // the run that it is about
}

// A typedCommand runs on the node that its prompt names, or else on the one that was selected.
type typedCommand struct {
	paste.Command
	selected string
	notes    pasteNotes
	pasted   bool // its text has several lines

	stop *paste.Stop // if it is not nil, there is no command, and the paste stops here
}

// promptTargets maps the names in the log's prompts to their targets. The English "all" works in any language.
func (c *console) promptTargets() map[string]string {
	l := c.playback.shown
	if len(l.events) == 0 {
		return nil
	}

	targets := map[string]string{}
	if l.isEmptyCluster() {
		targets["all"] = tap.EveryNode
		targets[promptName(c.phrases, tap.EveryNode)] = tap.EveryNode
	}
	for _, node := range slices.Concat(l.redisNodes(), l.sentinels()) {
		targets[node] = node
	}
	return targets
}

// submit runs the commands in text, or none of them if it has a mistake. node is the selected one.
func (c *console) submit(node, text string) {
	if strings.TrimSpace(text) == "" {
		return
	}
	// A new text takes the place of the one that the question holds.
	c.returned = append(c.returned, trimmedLines(c.question.text)...)
	c.question = question{}
	lines := trimmedLines(text)
	c.returned = slices.DeleteFunc(c.returned, func(line string) bool { return slices.Contains(lines, line) })
	c.stoppedAt = ""

	p, mistake := c.held.Reread(text, c.cluster(), c.place)
	if problem := c.describeProblem(p, mistake, text); problem != "" {
		c.refuse(text, problem)
		return
	}
	if len(p.Unknown) > 0 {
		c.ask(p, node, text)
		return
	}

	pasted := len(lines) > 1 || text == c.held.Text
	c.held = paste.Source{}
	p, stop := p.CutBefore(c.lastDependentLine(p, node))
	c.place = p.Place
	c.followSession(node, p.OpenSession)
	switch {
	case len(p.Commands) > 0, stop != nil:
		c.enqueue(c.typedCommands(p, stop, node, pasted))
	case p.OpenSession != "":
		c.openSession(p, text)
	default:
		c.refuse(text, c.describeEmptyPaste(withoutPlainText(p.Omissions)))
	}
}

// typedCommands returns the commands of p with their notes, and then its stop, if any. selected is the node at the prompt.
func (c *console) typedCommands(p paste.Paste, stop *paste.Stop, selected string, pasted bool) (commands []typedCommand) {
	for _, command := range p.Commands {
		notes := pasteNotes{printed: command.Printed}
		commands = append(commands, typedCommand{Command: command, selected: selected, notes: notes, pasted: pasted})
	}
	if stop != nil {
		commands = append(commands, typedCommand{Command: paste.Command{Line: stop.Row}, selected: selected, stop: stop})
	}
	c.annotate(commands, p.Omissions)
	return commands
}

// enqueue runs commands after those that wait already.
func (c *console) enqueue(commands []typedCommand) {
	c.noteReturned(commands)
	c.message = ""
	c.playOn = true
	if c.sleep != nil {
		c.sleep.started = false // a paused sleep goes on
	}
	c.queue = append(c.queue, commands...)
	c.update()
}

// refuse returns text to the prompt, which the page has cleared.
func (c *console) refuse(text, problem string) {
	c.tell(problem)
	c.view.SetValue(ConsoleLine, text)
	c.returned = append(c.returned, trimmedLines(text)...)
	c.returned = c.returned[max(0, len(c.returned)-maxLogEntries):]
}

// tell shows a message until the next command, or until the run changes.
func (c *console) tell(message string) { c.message, c.messageLink = message, c.playback.shown.link }

// update runs in every frame.
func (c *console) update() {
	c.stopIfUndone()
	c.sendQueued()
	shown := c.playback.shown
	if solved := shown.link == c.sentLink && shown.attempt.Met; solved { // the challenge's answer needs the space
		c.sentLink = ""
		c.terminal.close()
	}
	if shown.link != c.messageLink {
		c.message = ""
	}
	c.terminal.setNotice(c.notice())
	c.terminal.setMarkup(ConsoleList, &c.terminal.addresses, c.addressList())
	c.terminal.setMarkup(ConsoleQuestion, &c.terminal.question, c.questionMarkup())
}

// stopIfUndone returns the queue to the prompt if Undo or Start over has removed the sent command.
func (c *console) stopIfUndone() {
	if c.sent != nil && c.history.current().Link != c.sentLink {
		c.sent = nil // the visitor does not want it back
		c.abandon("")
	}
}

// sendQueued sends the next command once the run of the previous one is shown.
func (c *console) sendQueued() {
	p := c.playback
	for p.incoming == nil {
		c.sent = nil
		if !p.shown.player.Ready() {
			return
		}
		c.holdForWait()
		if c.sleep == nil && len(c.queue) > 0 {
			c.sleep = p.shown.debugSleepAt(c.now())
		}
		if c.heldBy != nil || c.holdForSleep() || len(c.queue) == 0 {
			return
		}
		if c.queue[0].stop != nil {
			c.stop()
			return
		}
		if c.holdForFailover(c.queue[0]) {
			return
		}

		c.queue = slices.Concat(c.withConnection(c.queue[0]), c.queue[1:])
		if err := c.run(c.queue[0]); err != nil {
			c.abandon(c.explain(err))
			return
		}
		c.queue = c.queue[1:]
	}
}

// run runs the queue's first command.
func (c *console) run(command typedCommand) error {
	switch {
	case command.IsLocal():
		c.passOnNotes(c.runLocally(command.Command))
		return nil
	case command.IsSleep:
		c.runSleep(command)
		return nil
	}

	if isFault, err := c.sendAsFault(command); isFault {
		return err
	}
	return c.send(command)
}

// passOnNotes saves the notes and the reply of the queue's first command, which has no entry in the log.
func (c *console) passOnNotes(reply []string) {
	notes := slices.Concat(c.queue[0].notes.before, reply, c.queue[0].notes.after)
	if len(c.queue) > 1 {
		c.queue[1].notes.before = append(notes, c.queue[1].notes.before...)
	} else if len(notes) > 0 {
		c.tell(strings.Join(notes, " "))
	}
}

// runLocally runs a command that belongs to redis-cli and not to Redis, and returns the lines of its reply.
func (c *console) runLocally(command paste.Command) (reply []string) {
	if resp.Is(command.Args, "clear") {
		c.terminal.clear()
		return nil
	}
	if len(command.Args) > 1 {
		reply = append(reply, c.phrases.Say("viewer.console.help.topic", "command", clip(rediscli.Command(command.Args...))))
	}
	return append(reply, c.phrases.Say("viewer.console.help"))
}

// errNoRedis means that the lock keeps its state elsewhere, such as in a database.
const errNoRedis restrictionError = "viewer.console.no-redis"

// send adds a command to the run at the playhead, and shows the result.
func (c *console) send(command typedCommand) error {
	nodes := c.nodesOf(command)
	if len(nodes) == 0 {
		return errNoRedis
	}

	// A command to all nodes has a copy for each, 1 µs apart.
	first := c.nextActionTime()
	var actions []run.Action
	for i, node := range nodes {
		actions = append(actions, run.Action{At: first + trace.Time(i), Verb: run.Command, Target: node, Args: command.Args})
	}
	if err := c.addActions(actions, actions[len(actions)-1].At); err != nil {
		return err
	}

	c.terminal.remember(notedCommand{at: c.history.lastActionTime(), args: command.Args, notes: command.notes})
	c.markSent(command)
	return nil
}

// markSent notes that the current branch has got a command.
func (c *console) markSent(command typedCommand) {
	c.sent, c.sentLink = &command, c.history.current().Link
	c.playOn = true
}

// nodesOf returns the nodes that get a command.
func (c *console) nodesOf(command typedCommand) []string {
	l := c.playback.shown
	target := cmp.Or(c.promptTargets()[command.Node], command.selected)
	switch nodes := l.redisNodes(); {
	case len(nodes) == 0, target == tap.EveryNode && l.isEmptyCluster():
		return nodes
	case slices.Contains(nodes, target), l.isSentinel(target):
		return []string{target}
	default: // it was typed before the page knew the nodes
		return nodes[:1]
	}
}

// now returns the time of the playhead. With reduced motion, the picture may stay at an event before a sleep's end.
func (c *console) now() trace.Time {
	return max(c.playback.now(), min(c.wokeAt, c.playback.shown.player.Reached()))
}

// earlierActions returns the actions up to the playhead.
func (c *console) earlierActions() []run.Action {
	l := c.playback.shown
	return tap.Run{Actions: l.run.Actions, Events: l.events}.Before(c.now() + 1)
}

// nextActionTime returns when the next command would run.
func (c *console) nextActionTime() trace.Time {
	at := c.now()
	if actions := c.earlierActions(); len(actions) > 0 && c.playback.shown.isEmptyCluster() {
		at = max(at, actions[len(actions)-1].At.Add(commandGap))
	}
	return at + 1
}

// addActions replaces the actions after the playhead, as one step that Undo can take back, and shows the new run
// from a time.
func (c *console) addActions(actions []run.Action, from trace.Time) error {
	isEmptyCluster := c.playback.shown.isEmptyCluster()
	if !isEmptyCluster && len(actions) == 1 { // after rewinding, this makes a branch
		if err := c.editor.addActionAfter(actions[0].At-1, actions[0]); err != nil {
			return err
		}
		c.editor.showNewBranch(&transition{at: c.history.lastActionTime(), happened: allEvents})
		return nil
	}

	for i := range actions {
		if err := cmp.Or(c.editor.rules.check(&actions[i]), actions[i].Check()); err != nil {
			return err
		}
	}
	all := append(c.earlierActions(), actions...)
	if err := c.history.revise(func(r *run.Run) { r.Actions = all }); err != nil {
		return err
	}

	if isEmptyCluster {
		c.editor.playEditFrom(from)
	} else {
		c.editor.showNewBranch(&transition{at: from, happened: allEvents})
	}
	return nil
}

func (c *console) explain(err error) string {
	text := errorText(c.phrases, err)
	if full := errors.Is(err, runtree.ErrActions) || errors.Is(err, runtree.ErrLong); full && c.playback.shown.isEmptyCluster() {
		return c.phrases.Say("sentence.and", "sentence", text, "more", c.phrases.Say("viewer.console.full"))
	}
	return text
}

// notice returns the line above the prompt, or "".
func (c *console) notice() string {
	awaited := c.playback.incoming
	if awaited == nil {
		awaited = c.playback.shown
	}
	waiting := c.unanswered()
	if c.sent == nil && len(c.queue) > 0 && c.queue[0].stop != nil { // its shell line will not run
		waiting = ""
	}

	switch {
	case c.message != "":
		return c.message
	case waiting != "" && c.cache.stalled(awaited):
		return c.phrases.Say("viewer.console.kept", "command", clip(waiting))
	case waiting != "" && c.heldBy != nil:
		return c.phrases.Say("viewer.console.held", "command", clip(waiting))
	case waiting != "" && c.sleep != nil && c.sent == nil:
		return c.phrases.Say("viewer.console.asleep", "command", clip(waiting))
	case c.stoppedAt != "":
		return c.stoppedAt
	case c.playback.shown.link == c.sentLink && c.playback.shown.endsWithFreeWrite():
		return c.phrases.Say("viewer.challenge.free")
	}
	return ""
}

// endsWithFreeWrite reports whether the last action is a write that a challenge did not count.
func (l *loadedRun) endsWithFreeWrite() bool {
	last := l.run.Actions[len(l.run.Actions)-1]
	return l.puzzle != nil && !last.ReadOnly() && !slices.ContainsFunc(l.moves().Actions, func(a run.Action) bool { return a.At == last.At })
}
