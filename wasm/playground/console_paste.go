package playground

import (
	"errors"
	"slices"
	"strconv"
	"strings"

	"lockstep/wasm/playground/paste"
	"lockstep/web/text/rediscli"
)

var omissionPhrases = map[paste.Reason]string{
	paste.PlainText:         "viewer.paste.plain",
	paste.CommentedOut:      "viewer.paste.commented",
	paste.RepeatCount:       "viewer.paste.repeat",
	paste.Sentence:          "viewer.paste.sentence",
	paste.NoPrompt:          "viewer.paste.no-prompt",
	paste.ForSentinel:       "viewer.paste.sentinel",
	paste.SentinelSetting:   "viewer.paste.setting",
	paste.NeedsShell:        "viewer.paste.shell",
	paste.ShellSyntax:       "viewer.paste.syntax",
	paste.HereDocument:      "viewer.paste.heredoc",
	paste.UnsupportedOption: "viewer.paste.option",
	paste.NeedlessOption:    "viewer.paste.without",
}

// maxQuotedLine is the number of characters that the log quotes from a line that did not run.
const maxQuotedLine = 60

// maxQuotedShellLine takes its place for a shell's line, which the visitor may have to do in the picture.
const maxQuotedShellLine = 1000

// maxQuotedPlainLines is the number of a paste's lines of plain text that the log quotes. It numbers the rest.
const maxQuotedPlainLines = 40

// describeProblem says why no answer could make the result of reading text run, or returns "".
func (c *console) describeProblem(p paste.Paste, mistake *paste.Mistake, text string) string {
	switch {
	case mistake != nil:
		return c.describeMistake(mistake, text)
	case len(p.Commands) > maxQueuedCommands, len(p.Commands) > 0 && len(withoutPlainText(p.Omissions)) > maxLogEntries:
		return c.phrases.Say("viewer.console.many", "n", strconv.Itoa(maxQueuedCommands))
	case len(c.queue)+len(p.Commands) > maxQueuedCommands:
		return c.phrases.Say("viewer.console.wait")
	}
	return ""
}

// noteReturned gives the first of some commands that reaches the log a note on each line that was returned to
// the prompt and has not been sent again, because a new paste takes its place there.
func (c *console) noteReturned(commands []typedCommand) {
	first := slices.IndexFunc(commands, func(command typedCommand) bool { return !command.IsLocal() })
	if first < 0 {
		return
	}

	var notes []string
	for _, line := range c.returned {
		notes = append(notes, c.phrases.Say("viewer.paste.returned", "text", clipTo(line, maxQuotedLine)))
	}
	commands[first].notes.before = append(notes, commands[first].notes.before...)
	c.returned = nil
}

// trimmedLines returns the lines of text that are not blank.
func trimmedLines(text string) (lines []string) {
	for line := range strings.Lines(text) {
		if line = strings.TrimSpace(line); line != "" {
			lines = append(lines, line)
		}
	}
	return lines
}

func isPlainText(o paste.Omission) bool { return o.Reason == paste.PlainText }

func withoutPlainText(omissions []paste.Omission) []paste.Omission {
	return slices.DeleteFunc(slices.Clone(omissions), isPlainText)
}

// annotate gives commands the log's notes on the lines that did not run. Each is quoted where it stood.
func (c *console) annotate(commands []typedCommand, omissions []paste.Omission) {
	last := &commands[len(commands)-1].notes
	plainLines := 0
	var unquoted []paste.Omission
	settings := slices.DeleteFunc(slices.Clone(omissions), func(o paste.Omission) bool { return o.Reason != paste.SentinelSetting })
	for _, o := range omissions {
		if isPlainText(o) {
			plainLines++
		}

		next := slices.IndexFunc(commands, func(command typedCommand) bool { return command.Line >= o.Line })
		switch {
		case o.Reason == paste.NeedlessOption: // its line runs
		case next < 0:
			last.skippedAfter = append(last.skippedAfter, o)
		default:
			commands[next].notes.skippedBefore = append(commands[next].notes.skippedBefore, o)
		}

		note := c.describeOmission(o)
		if o.Reason == paste.SentinelSetting { // one note covers the whole file
			if o != settings[0] {
				continue
			}
			note = c.describeAlike(settings)
		}

		switch {
		case isPlainText(o) && plainLines > maxQuotedPlainLines:
			unquoted = append(unquoted, o)
		case next < 0:
			last.after = append(last.after, note)
		default:
			commands[next].notes.before = append(commands[next].notes.before, note)
		}
	}
	if len(unquoted) > 0 {
		last.after = append(last.after, c.phrases.Say("viewer.paste.text", "list", lineNumbers(unquoted)))
	}
}

func (c *console) describeOmission(o paste.Omission) string {
	return c.phrases.Say(omissionPhrases[o.Reason], "n", strconv.Itoa(o.Line), "text", quoteLine(o))
}

func quoteLine(o paste.Omission) string {
	if o.Acts {
		return clipTo(o.Text, maxQuotedShellLine)
	}
	return clipTo(o.Text, maxQuotedLine)
}

// describeEmptyPaste says why a text has nothing to run. The text returns to the prompt, below a short notice,
// so each reason quotes only its first line.
func (c *console) describeEmptyPaste(omissions []paste.Omission) string {
	byReason := map[paste.Reason][]paste.Omission{}
	var reasons []paste.Reason // in the order of their first lines
	for _, o := range omissions {
		if o.Reason != paste.NeedlessOption && !slices.Contains(reasons, o.Reason) {
			reasons = append(reasons, o.Reason)
		}
		byReason[o.Reason] = append(byReason[o.Reason], o)
	}
	if len(reasons) == 0 {
		return c.phrases.Say("viewer.paste.empty")
	}

	var sentences []string
	for _, reason := range reasons {
		sentences = append(sentences, c.describeAlike(byReason[reason]))
	}
	return c.joinSentences(sentences)
}

// describeAlike describes the first of some omissions that have the same reason, and numbers the others.
func (c *console) describeAlike(omissions []paste.Omission) string {
	sentences := []string{c.describeOmission(omissions[0])}
	if len(omissions) > 1 {
		sentences = append(sentences, c.phrases.Say("viewer.paste.others", "list", lineNumbers(omissions[1:])))
	}
	return c.joinSentences(sentences)
}

func (c *console) joinSentences(sentences []string) string {
	text := sentences[0]
	for _, more := range sentences[1:] {
		text = c.phrases.Say("sentence.and", "sentence", text, "more", more)
	}
	return text
}

func lineNumbers(omissions []paste.Omission) string {
	var numbers []string
	for _, o := range omissions {
		numbers = append(numbers, strconv.Itoa(o.Line))
	}
	return strings.Join(numbers, ", ")
}

// describeMistake says what to correct in text, and on which line if it has several.
func (c *console) describeMistake(m *paste.Mistake, text string) string {
	problem := errorText(c.phrases, m.Err)
	if errors.Is(m.Err, rediscli.ErrFollows) && strings.Contains(m.Text, "redis.call") {
		problem = c.phrases.Say("viewer.console.script")
	}
	if !strings.Contains(text, "\n") {
		return problem
	}
	return c.phrases.Say("viewer.paste.line", "n", strconv.Itoa(m.Line), "problem", problem)
}
