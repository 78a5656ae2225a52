package labels

import (
	"slices"
	"strings"

	"lockstep/sim/redis/resp"
	"lockstep/sim/trace"
	"lockstep/web/playback/pacing"
)

// Flight returns what a message carries when it flies alone. Unless technical is set, it has plain
// words in place of Redis commands such as SET NX.
func (v *Reader) Flight(f *pacing.Flight, technical bool) Text {
	name := MessageName(&trace.Message{Name: f.Msg, Purpose: f.Purpose, Cmd: f.Cmd, Reply: f.Reply, OK: f.OK})
	if f.IsReply {
		return v.reply(f, name, technical)
	}
	return v.request(f, name, technical)
}

// Answer returns a reply as it follows its request in one pill. It can be shorter than the reply alone,
// because the request says what it is about. A reply that is too long to show whole has no text.
func (v *Reader) Answer(reply *pacing.Flight, technical bool) Text {
	name := MessageName(&trace.Message{Name: reply.Msg, Purpose: reply.Purpose, Reply: reply.Reply, OK: reply.OK})
	changesLock := reply.Purpose == trace.ToRelease || reply.Purpose == trace.ToExtend
	switch {
	case strings.HasPrefix(reply.Reply, "(error)"):
		return v.Flight(reply, technical)
	case changesLock && reply.OK && (!technical || reply.Purpose == trace.ToExtend):
		return Literal("OK")
	case changesLock && (!technical || reply.Purpose == trace.ToExtend):
		return Say("motion.not-yours")
	case changesLock, reply.Purpose == trace.ToNumber:
		return bareReply(name)
	}

	text := v.Flight(reply, technical)
	if slices.ContainsFunc(text.Args, func(arg string) bool { return strings.HasSuffix(arg, "…") }) {
		return Literal("")
	}
	return text
}

// request labels a request by its purpose if there is a phrase for that, and otherwise by its command.
// name is its [MessageName].
func (v *Reader) request(f *pacing.Flight, name string, technical bool) Text {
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
			return v.Access(f.To, f.Cmd[1], ArgAfter(f.Cmd, "FENCE"))
		}
	case trace.ToRead:
		return v.Access(f.To, "read", ArgAfter(f.Cmd, "FENCE"))
	case trace.ToAcquire, trace.ToExtend, trace.ToRelease:
		if !technical || v.needsPlainWords(f, name) {
			return Say("scene.message." + string(f.Purpose))
		}
	}
	return v.command(f, name)
}

// needsPlainWords reports whether a lock request has plain words even in the technical view, because it has
// no command to show or its command would mislead.
func (v *Reader) needsPlainWords(f *pacing.Flight, name string) bool {
	c := v.st.Client(trace.ClientID(f.From))
	lowersCount := f.Purpose == trace.ToRelease && c != nil && (c.Lock == trace.LockReentrant || c.SharesKey())
	ownScript := name == "UNLOCK" && (c == nil || c.Lock == trace.LockProgram) // it may not check the token
	return lowersCount || ownScript || name == "LOCK" || name == "RENEW"
}

// command labels a request by its command, with more detail than its short name has room for.
func (v *Reader) command(f *pacing.Flight, name string) Text {
	const maxValueRunes = 8
	switch {
	case len(f.Cmd) == 0:
		return Literal(name)
	case resp.Is(f.Cmd, "SET") && resp.SetsIfAbsent(f.Cmd):
		return Literal("SET NX")
	case name == "UNLOCK" && f.Cmd[0] != name:
		return Say("scene.message.checked-delete")
	case v.st.HasTraffic() && resp.Is(f.Cmd, "SET") && len(f.Cmd) > 2:
		return Literal(name + " " + FirstRunes(f.Cmd[2], maxValueRunes))
	case strings.HasSuffix(name, "…"):
		return Literal(f.Cmd[0])
	}
	return Literal(name)
}

// Access names a request to a resource, with its fencing token if that is not empty.
func (v *Reader) Access(resource, op, token string) Text {
	if op == "sell" && v.updatesConditionally(resource) {
		return Literal("UPDATE")
	}
	if token == "" {
		return Say("scene.message." + op)
	}
	return Say("scene.message."+op+".fenced", "number", token) // "charge #2" would read as a second charge
}

// reply labels a reply, whose [MessageName] is name. An error shows its code, such as READONLY.
func (v *Reader) reply(f *pacing.Flight, name string, technical bool) Text {
	first, rest, _ := strings.Cut(f.Reply, " ")
	if first == "(error)" {
		code, _, _ := strings.Cut(rest, " ")
		return bareReply(code)
	}

	switch f.Purpose {
	case trace.ToAcquire:
		return v.acquireReply(f, name, technical)
	case trace.ToRelease, trace.ToExtend:
		if !f.OK {
			return Say("scene.message.not-owner", "name", name)
		}
	case trace.ToRead:
		if r := v.st.Resource(f.From); r != nil {
			read := v.st.Latest(func(e *trace.Event) bool { return e.Kind == trace.Read && e.Who == f.To })
			if read != nil {
				return ReadResult(r, read.Value)
			}
		}
	case trace.ToWrite:
		if rest == trace.WhySoldOut {
			return Say("scene.receipt.no-rows")
		}
		if f.OK && v.updatesConditionally(f.From) {
			return Say("scene.receipt.one-row")
		}
	case trace.ToConfirm:
		return Say("scene.message.replicas", "name", name)
	case trace.ToNumber:
		if f.OK {
			return Say("scene.pod.token", "number", name)
		}
	case trace.ToQuery:
		return bareReply(first)
	}
	return bareReply(name)
}

func (v *Reader) acquireReply(f *pacing.Flight, name string, technical bool) Text {
	switch {
	case technical && v.anyClient(RunsProgram): // a learner sees what the code gets
		return bareReply(name)
	case f.OK:
		return Literal("OK")
	case technical && name == "(nil)":
		return bareReply(name)
	}
	return Say("scene.permit.taken")
}

// bareReply shows a reply without its parentheses or quotes: (nil) becomes nil.
func bareReply(reply string) Text { return Literal(strings.Trim(reply, `()"`)) }
