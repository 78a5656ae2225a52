package resp

import "strconv"

// Kind is the RESP type of a [Reply].
type Kind uint8

// The RESP2 types. Nil is the null bulk string and NilArray is the null array. They differ
// only in their encoding.
const (
	Nil Kind = iota
	Status
	Error
	Int
	Bulk
	Array
	NilArray
)

// A Reply is one reply from a server. The zero value is the nil reply.
type Reply struct {
	Kind  Kind
	Text  string // set for Status, Bulk and Error; an error starts with its code, as in "ERR ..."
	Int   int64
	Array []Reply
}

// OK is the reply to most writes.
var OK = Reply{Kind: Status, Text: "OK"}

// StatusOf, ErrorOf, IntOf, BulkOf and ArrayOf make replies.
func StatusOf(text string) Reply  { return Reply{Kind: Status, Text: text} }
func ErrorOf(text string) Reply   { return Reply{Kind: Error, Text: text} }
func IntOf(n int64) Reply         { return Reply{Kind: Int, Int: n} }
func BulkOf(text string) Reply    { return Reply{Kind: Bulk, Text: text} }
func ArrayOf(list ...Reply) Reply { return Reply{Kind: Array, Array: list} }
func BulksOf(list []string) Reply {
	replies := make([]Reply, len(list))
	for i, s := range list {
		replies[i] = BulkOf(s)
	}
	return ArrayOf(replies...)
}

// IsError reports whether r is an error reply.
func (r Reply) IsError() bool { return r.Kind == Error }

// IsNil reports whether r is a null bulk string or array, as for a missing key or a failed
// NX condition.
func (r Reply) IsNil() bool { return r.Kind == Nil || r.Kind == NilArray }

// IsOK reports whether the reply is the status OK.
func (r Reply) IsOK() bool { return r.Kind == Status && r.Text == "OK" }

// String prints r as redis-cli does, but always on one line:
//
//	OK   (nil)   (integer) 1   "text"   (error) ERR ...   ["a", (integer) 1]
func (r Reply) String() string {
	if r.IsOK() {
		return r.Text
	}
	return string(r.Append(make([]byte, 0, 32)))
}

// Append appends what String returns.
func (r Reply) Append(b []byte) []byte {
	switch r.Kind {
	case Status:
		return appendLine(b, r.Text)
	case Error:
		return appendLine(append(b, "(error) "...), r.Text)
	case Int:
		return strconv.AppendInt(append(b, "(integer) "...), r.Int, 10)
	case Bulk:
		return AppendQuoted(b, r.Text)
	case Array:
		b = append(b, '[')
		for i, e := range r.Array {
			if i > 0 {
				b = append(b, ", "...)
			}
			b = e.Append(b)
		}
		return append(b, ']')
	}
	return append(b, "(nil)"...)
}

// AppendQuoted appends s quoted as by redis-cli. It escapes bytes instead of runes, so the
// result does not depend on the locale.
func AppendQuoted(b []byte, s string) []byte {
	const hex = "0123456789abcdef"
	b = append(b, '"')
	for i := range len(s) {
		switch c := s[i]; c {
		case '\\', '"':
			b = append(b, '\\', c)
		case '\n':
			b = append(b, `\n`...)
		case '\r':
			b = append(b, `\r`...)
		case '\t':
			b = append(b, `\t`...)
		case '\a':
			b = append(b, `\a`...)
		case '\b':
			b = append(b, `\b`...)
		default:
			if ' ' <= c && c <= '~' {
				b = append(b, c)
			} else {
				b = append(b, '\\', 'x', hex[c>>4], hex[c&15])
			}
		}
	}
	return append(b, '"')
}
