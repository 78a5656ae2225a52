package playground

import (
	"slices"

	"lockstep/sim/analysis/refusal"
	"lockstep/sim/trace"
	"lockstep/wasm/playground/paste"
)

// pasteNotes are the lines around a command in the log that tell of its paste. A run stores only commands,
// so they are in no link, and a reload forgets them.
type pasteNotes struct {
	before, after []string
	printed       paste.Printed // the log remarks on a reply of the other kind

	skippedBefore, skippedAfter []paste.Omission // the lines that those notes name
}

// A notedCommand ties notes to an action, so that they leave the log and return with it.
type notedCommand struct {
	at    trace.Time
	args  []string
	notes pasteNotes
}

// remember keeps the notes of a command that was just sent, and drops those of the commands that it replaces.
func (t *terminal) remember(sent notedCommand) {
	t.forgetLocalAfter(sent.at)
	t.noted = slices.DeleteFunc(t.noted, func(c notedCommand) bool { return c.at >= sent.at })
	if len(sent.notes.before)+len(sent.notes.after) > 0 || sent.notes.printed != 0 {
		t.noted = append(t.noted, sent)
	}
}

// notesOn returns the notes of an entry's command. One to all nodes has the time of its last copy.
func (t *terminal) notesOn(e logEntry) pasteNotes {
	if len(e.exchanges) == 0 {
		return pasteNotes{}
	}

	command := e.exchanges[len(e.exchanges)-1].command
	for _, c := range t.noted {
		if c.at == command.At && slices.Equal(c.args, command.Args) {
			notes := c.notes
			notes.after = append(t.compareReply(e, notes.printed), notes.after...)
			return notes
		}
	}
	return pasteNotes{}
}

// compareReply returns a note if only one of an entry's reply and the paste's is an error. A tutorial's two hosts
// both print "127.0.0.1:6379>", so the replica's write may have gone to the primary. A reply with a remark has
// its explanation already, and so does Lockstep's refusal, which every node would give.
func (t *terminal) compareReply(e logEntry, printed paste.Printed) (notes []string) {
	x := e.exchanges[0]
	failed := x.reply.class == classFailed
	isExplained := x.remark != "" || (failed && refusal.Is(x.reply.text))
	if printed == 0 || len(e.exchanges) > 1 || !x.answered || isExplained {
		return nil
	}
	if printed == paste.PrintedClusterError && t.playback.shown.player.State().Shards() == 0 {
		return []string{t.phrases.Say("viewer.paste.cluster")}
	}

	var note string
	switch {
	case printed != paste.PrintedValue && !failed:
		note = t.phrases.Say("viewer.paste.no-error", "node", x.command.Target)
	case printed == paste.PrintedValue && failed:
		note = t.phrases.Say("viewer.paste.error", "node", x.command.Target)
	default:
		return nil
	}

	if len(t.nodes) > 1 {
		note = t.phrases.Say("sentence.and", "sentence", note, "more", t.phrases.Say("viewer.paste.other-node"))
	}
	return []string{note}
}

// around returns lines between the notes.
func (n pasteNotes) around(lines []logLine) (all []logLine) {
	for _, text := range n.before {
		all = append(all, logLine{classRemark, text})
	}
	all = append(all, lines...)
	for _, text := range n.after {
		all = append(all, logLine{classRemark, text})
	}
	return all
}
