package world

import (
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"lockstep/sim/redis/resp"
	"lockstep/sim/trace"
)

// shownMax bounds a reply as the trace shows it, in bytes. Five hundred commands
// may each be answered with 64 KiB; nobody reads that in a picture.
const shownMax = 1 << 10

// shownReply is a reply as it stands in the trace: valid text of bounded length.
func shownReply(s string) string {
	if len(s) > shownMax {
		s = strings.ToValidUTF8(s[:shownMax], "") + "..."
	}
	return shownText(s)
}

// shownCmd is a command as it stands in the trace. A person may send a node any
// bytes; a trace holds text, or its JSON could not say the same as its binary
// form.
func shownCmd(cmd []string) []string {
	cmd = abbreviateScript(cmd)
	for i, arg := range cmd {
		if !utf8.ValidString(arg) {
			text := append([]string(nil), cmd[:i]...)
			for _, arg := range cmd[i:] {
				text = append(text, shownText(arg))
			}
			return text
		}
	}
	return cmd
}

// maxShownScript is the longest script that a trace holds in full. Every EVAL
// repeats its script twice, so longer ones would soon reach MaxText.
const maxShownScript = 8 << 10

// abbreviateScript returns cmd with a long script cut to its beginning and its size.
func abbreviateScript(cmd []string) []string {
	i := 1
	if len(cmd) == 3 && strings.EqualFold(cmd[0], "SCRIPT") {
		i = 2
	}
	if len(cmd) < 3 || len(cmd[i]) <= maxShownScript || !slices.Contains([]string{"EVAL", "EVAL_RO", "SCRIPT"}, strings.ToUpper(cmd[0])) {
		return cmd
	}
	cmd = slices.Clone(cmd)
	cmd[i] = strings.ToValidUTF8(cmd[i][:shownMax], "") + "... (" + strconv.Itoa(len(cmd[i])) + " bytes)"
	return cmd
}

// shownKeys are keys as they stand in the trace. Their values are text already.
func shownKeys(keys []trace.Key) []trace.Key {
	for i := range keys {
		keys[i].Name = shownText(keys[i].Name)
	}
	return keys
}

// shownText returns s, or what redis-cli prints for it if it is no text.
func shownText(s string) string {
	if utf8.ValidString(s) {
		return s
	}
	return string(resp.AppendQuoted(nil, s))
}
