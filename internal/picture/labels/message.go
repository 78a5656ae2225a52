package labels

import (
	"slices"
	"strings"

	"lockstep/internal/picture/pacing"
	"lockstep/sim/trace"
	"lockstep/web/draw"
)

const (
	MaxNameWidth = 60 * draw.Px
	NameFontSize = 1200
)

// MessageName returns a message's short label: its command or its reply.
func MessageName(m *trace.Message) string {
	if IsReply(m) {
		return draw.Shorten(replyName(m), NameFontSize, true, MaxNameWidth)
	}
	if len(m.Cmd) == 0 {
		return "?"
	}
	name := m.Cmd[0]
	switch {
	case strings.HasPrefix(name, "EVAL"): // EVAL means nothing to a learner
		name = scriptName(m)
	case statementName(m) != "":
		name = statementName(m)
	case name == "KEEPALIVE":
		name = "RENEW"
	case m.Purpose == trace.ToLocate:
		name = "WHERE?"
	case m.Purpose == trace.ToWrite || m.Purpose == trace.ToRead:
		if number := ArgAfter(m.Cmd, "FENCE"); number != "" {
			name += " " + number
		}
	}
	return draw.Shorten(name, NameFontSize, true, MaxNameWidth)
}

// scriptName names a script after its purpose.
func scriptName(m *trace.Message) string {
	switch m.Purpose {
	case trace.ToAcquire:
		return "LOCK"
	case trace.ToExtend:
		return "RENEW"
	case trace.ToRelease:
		return "UNLOCK" // DEL would hide the script's token check
	}
	return m.Cmd[0]
}

// ArgAfter returns the argument that follows word in cmd, or "".
func ArgAfter(cmd []string, word string) string {
	for i := 1; i < len(cmd); i++ {
		if cmd[i-1] == word {
			return cmd[i]
		}
	}
	return ""
}

// replyName abbreviates a reply: an integer loses its type, an error its text, and a
// resource's value its version.
func replyName(m *trace.Message) string {
	if strings.HasPrefix(m.Reply, "(integer) -") && m.Purpose == trace.ToAcquire {
		return "TTL" // the remaining TTL of another client's lock
	}
	for _, kind := range [...]string{"subscribe", "message"} {
		if strings.HasPrefix(m.Reply, `["`+kind+`", `) {
			return kind
		}
	}
	if n, ok := strings.CutPrefix(m.Reply, "(integer) "); ok {
		return n
	}
	if strings.HasPrefix(m.Reply, "(error)") {
		return "ERR"
	}
	if strings.HasPrefix(m.Reply, `"# Replication`) {
		return "INFO"
	}
	switch m.Purpose {
	case trace.ToLocate:
		_, rest, _ := strings.Cut(m.Reply, `"`)
		if name, _, ok := strings.Cut(rest, `"`); ok {
			return name
		}
	case trace.ToRead:
		if _, value, ok := strings.Cut(m.Reply, " "); ok && m.OK {
			return value
		}
	case trace.ToWrite:
		first, _, _ := strings.Cut(m.Reply, " ")
		return first
	}
	return m.Reply
}

// statementName is the short name of a lock statement in SQL, or "" for another command.
func statementName(m *trace.Message) string {
	switch {
	case m.Cmd[0] != "SELECT":
	case m.Purpose == trace.ToAcquire:
		return "LOCK"
	case m.Purpose == trace.ToRelease:
		return "UNLOCK"
	}
	return ""
}

// IsReply reports whether m is a reply. It reads the direction from the name, because a
// replication message can have an empty command.
func IsReply(m *trace.Message) bool {
	for i := range len(m.Name) { // hot path: runs for every message in every frame
		if c := m.Name[i]; c == '<' || c == '>' {
			return c == '<'
		}
	}
	return m.IsReply()
}

// Flight returns what a message carries when it flies alone. Unless technical is set, it has plain
// words in place of Redis commands.
func (v *Reader) Flight(f *pacing.Flight, technical bool) Text {
	name := MessageName(&trace.Message{Name: f.Msg, Purpose: f.Purpose, Cmd: f.Cmd, Reply: f.Reply, OK: f.OK})
	if f.IsReply {
		return v.reply(f, name, technical)
	}
	token, c := ArgAfter(f.Cmd, "FENCE"), v.st.Client(trace.ClientID(f.From))
	switch f.Purpose {
	case pacing.ToPing, trace.ToVote, trace.ToCopy, trace.ToReplicate:
		return Say("motion." + string(f.Purpose))
	case trace.ToNumber:
		if name != "INCR" {
			return Say("motion.number")
		}
	case trace.ToConfigure:
		if f.Effect != nil && f.Effect.Kind == trace.Promote {
			return Say("motion.promote")
		}
	case trace.ToWrite:
		if len(f.Cmd) > 1 {
			return v.Access(f.Cmd[1], token)
		}
	case trace.ToRead:
		return v.Access("read", token)
	case trace.ToAcquire, trace.ToExtend, trace.ToRelease:
		lowersCount := f.Purpose == trace.ToRelease && c != nil && (c.Lock == trace.LockReentrant || c.SharesKey())
		ownScript := name == "UNLOCK" && (c == nil || c.Lock == trace.LockProgram) // it may not check the token
		if !technical || lowersCount || ownScript || name == "LOCK" || name == "RENEW" {
			return Say("scene.message." + string(f.Purpose))
		}
	}
	switch {
	case len(f.Cmd) == 0:
	case name == "SET" && slices.Contains(f.Cmd, "NX"):
		name = "SET NX"
	case name == "UNLOCK" && f.Cmd[0] != name:
		return Say("scene.message.checked-delete")
	case v.st.HasTraffic() && strings.EqualFold(name, "SET") && len(f.Cmd) > 2:
		name += " " + FirstRunes(f.Cmd[2], 8)
	case strings.HasSuffix(name, "…"):
		name = f.Cmd[0]
	}
	return Literal(name)
}

func (v *Reader) reply(f *pacing.Flight, name string, technical bool) Text {
	r := v.st.Resource(f.From)
	first, value, _ := strings.Cut(f.Reply, " ")
	switch {
	case first == "(error)":
		name, _, _ = strings.Cut(value, " ")
	case f.Purpose == trace.ToRead && r != nil:
		if read := v.st.Latest(func(e *trace.Event) bool { return e.Kind == trace.Read && e.Who == f.To }); read != nil {
			return ReadResult(r, read.Value)
		}
	case f.Purpose == trace.ToConfirm:
		return Say("scene.message.replicas", "name", name)
	case f.Purpose == trace.ToNumber && f.OK:
		return Say("scene.pod.token", "number", name)
	case technical && f.Purpose == trace.ToAcquire && v.anyClient(RunsProgram): // a learner sees what the code gets
	case f.Purpose == trace.ToAcquire && f.OK:
		name = "OK"
	case f.Purpose == trace.ToAcquire && (!technical || name != "(nil)"):
		return Say("scene.permit.taken")
	case !f.OK && (f.Purpose == trace.ToRelease || f.Purpose == trace.ToExtend):
		return Say("scene.message.not-owner", "name", name)
	case f.Purpose == trace.ToQuery:
		name = first
	}
	return Literal(strings.Trim(name, `()"`))
}

// Literal returns a text that is not translated.
func Literal(text string) Text { return Say("motion.literal", "text", text) }

// Duplicate reports whether m is a copy that the network made.
func Duplicate(m *trace.Message) bool { return strings.Contains(m.Name, "+") }

// Late reports whether m is a vote that its client has stopped waiting for.
func (v *Reader) Late(m *trace.Message) bool {
	c := v.st.Client(trace.ClientID(m.To))
	return c != nil && IsReply(m) && m.Purpose == trace.ToAcquire && !c.Awaits(m.Name)
}

// Access names a request to a resource, with its fencing token if that is not empty.
func (v *Reader) Access(op, token string) Text {
	if token == "" {
		return Say("scene.message." + op)
	}
	return Say("scene.message."+op+".fenced", "number", token) // "charge #2" would read as a second charge
}
