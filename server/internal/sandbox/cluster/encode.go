package cluster

import (
	"slices"
	"strconv"
	"strings"

	"lockstep/sim/redis/resp"
)

// An encoder writes one connection's replies. Simulated nodes produce only RESP2 values, so for a
// RESP3 client the encoder chooses the type from the command. For example, it sends the array from
// HGETALL as a map.
type encoder struct {
	resp3  bool
	inTx   bool
	queued []shape // the reply shapes of the commands since MULTI
}

// A shape converts one command's reply from RESP2 to RESP3, and appends the result to a buffer.
type shape func(b []byte, r resp.Reply) []byte

func (e *encoder) appendReply(b []byte, c *call, r resp.Reply) []byte {
	if e.resp3 = c.resp3; !e.resp3 {
		e.inTx, e.queued = false, nil
		return r.AppendRESP(b)
	}
	form := shapeOf(c)
	switch {
	case c.name == "multi" && r.IsOK():
		e.inTx, e.queued = true, nil
	case c.name == "exec" || c.name == "discard" && r.IsOK():
		form = aggregate('*', append(e.queued, plain)...)
		e.inTx, e.queued = false, nil
	case e.inTx && r.Kind == resp.Status:
		e.queued = append(e.queued, form)
	}
	return form(b, r)
}

func (e *encoder) appendPush(b []byte, r resp.Reply) []byte {
	if !e.resp3 {
		return r.AppendRESP(b)
	}
	return aggregate('>', plain)(b, r)
}

func shapeOf(c *call) shape {
	switch c.name {
	case "hello", "hgetall":
		return aggregate('%', plain)
	case "smembers":
		return aggregate('~', plain)
	case "subscribe", "psubscribe", "unsubscribe", "punsubscribe":
		return aggregate('>', plain)
	case "info":
		return verbatim
	case "client":
		if sub := subcommand(c.args); sub == "info" || sub == "list" {
			return verbatim
		}
	case "sentinel":
		if subcommand(c.args) == "master" {
			return aggregate('%', plain)
		}
		return aggregate('*', aggregate('%', plain))
	case "xread", "xreadgroup":
		return pairsAsMap
	case "xinfo":
		if subcommand(c.args) == "stream" {
			return aggregate('%', plain)
		}
		return aggregate('*', aggregate('%', plain))
	case "zscore", "zincrby", "zadd":
		return double
	case "zmscore":
		return aggregate('*', double)
	case "zpopmin", "zpopmax":
		if len(c.args) > 2 {
			return scoredPairs
		}
		return aggregate('*', plain, double)
	case "bzpopmin", "bzpopmax":
		return aggregate('*', plain, plain, double)
	case "zmpop", "bzmpop":
		return aggregate('*', plain, aggregate('*', aggregate('*', plain, double)))
	case "zrange", "zrevrange", "zrangebyscore", "zrevrangebyscore":
		if len(c.args) > 4 && slices.ContainsFunc(c.args[4:], func(arg string) bool { return strings.EqualFold(arg, "withscores") }) {
			return scoredPairs
		}
	}
	return plain
}

func appendHeader(b []byte, kind byte, n int) []byte {
	return append(strconv.AppendInt(append(b, kind), int64(n), 10), "\r\n"...)
}

func plain(b []byte, r resp.Reply) []byte {
	switch {
	case r.IsNil():
		return append(b, "_\r\n"...)
	case r.Kind == resp.Array:
		return aggregate('*', plain)(b, r)
	}
	return r.AppendRESP(b)
}

// aggregate returns the shape of an array ('*'), map ('%'), set ('~') or push ('>'). The elements
// take the given shapes in turn, starting again from the first when those run out.
func aggregate(kind byte, elements ...shape) shape {
	return func(b []byte, r resp.Reply) []byte {
		if r.Kind != resp.Array {
			return plain(b, r)
		}
		n := len(r.Array)
		if kind == '%' {
			n /= 2
		}
		b = appendHeader(b, kind, n)
		for i, element := range r.Array {
			b = elements[i%len(elements)](b, element)
		}
		return b
	}
}

func double(b []byte, r resp.Reply) []byte {
	if r.Kind != resp.Bulk {
		return plain(b, r)
	}
	return append(b, ","+r.Text+"\r\n"...)
}

func verbatim(b []byte, r resp.Reply) []byte {
	if r.Kind != resp.Bulk {
		return plain(b, r)
	}
	text := "txt:" + r.Text
	return append(appendHeader(b, '=', len(text)), text+"\r\n"...)
}

// pairsAsMap turns a list of [key, value] pairs into a map.
func pairsAsMap(b []byte, r resp.Reply) []byte {
	if r.Kind != resp.Array {
		return plain(b, r)
	}
	b = appendHeader(b, '%', len(r.Array))
	for _, pair := range r.Array {
		b = plain(plain(b, pair.Array[0]), pair.Array[1])
	}
	return b
}

// scoredPairs nests a flat list of members and scores.
func scoredPairs(b []byte, r resp.Reply) []byte {
	if r.Kind != resp.Array {
		return plain(b, r)
	}
	b = appendHeader(b, '*', len(r.Array)/2)
	for pair := range slices.Chunk(r.Array, 2) {
		b = aggregate('*', plain, double)(b, resp.ArrayOf(pair...))
	}
	return b
}
