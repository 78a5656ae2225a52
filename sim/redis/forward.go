package redis

import (
	"math"
	"strconv"
	"strings"

	"lockstep/sim/redis/resp"
)

// Miniredis commands that take indexes or counts. Their arguments are checked here, because
// miniredis parses numbers less strictly than Redis, and its arithmetic on them can
// overflow.

func (n *Node) lrange(args []string) resp.Reply { return n.forwardClamped(args, 2, 3) }
func (n *Node) lrem(args []string) resp.Reply   { return n.forwardWrite(args, 2, 2) }
func (n *Node) ltrim(args []string) resp.Reply  { return n.forwardWrite(args, 2, 3) }

// LINDEX and LSET check the key before they parse the index.

func (n *Node) lindex(args []string) resp.Reply {
	if n.index.entries[args[1]] == nil {
		return resp.Reply{}
	}
	return n.withListIndex(args, n.forwardClamped)
}

func (n *Node) lset(args []string) resp.Reply {
	if n.index.entries[args[1]] == nil {
		return errNoKey
	}
	return n.withListIndex(args, n.forwardWrite)
}

func (n *Node) withListIndex(args []string, run func(args []string, first, last int) resp.Reply) resp.Reply {
	if n.index.entries[args[1]].kind != "list" {
		return errWrongType
	}
	return run(args, 2, 2)
}

// zrange implements ZRANGE, whose bounds are indexes unless BYSCORE or BYLEX is given.
func (n *Node) zrange(args []string) resp.Reply {
	for _, opt := range args[4:] {
		switch {
		case strings.EqualFold(opt, "BYSCORE"):
			return n.byScore(args)
		case strings.EqualFold(opt, "BYLEX"):
			return n.zrangeByLex(args)
		}
	}
	return n.forwardClamped(args, 2, 3)
}

// forwardClamped validates the integer arguments from first to last and forwards the command
// to miniredis. It clamps them to 32 bits, which exceeds the size of any collection.
func (n *Node) forwardClamped(args []string, first, last int) resp.Reply {
	checked := append([]string(nil), args...)
	for i := first; i <= last; i++ {
		v, ok := parseInt(args[i])
		if !ok {
			return errNotInteger
		}
		checked[i] = strconv.FormatInt(max(math.MinInt32, min(v, math.MaxInt32)), 10)
	}
	return n.store.dispatch(checked)
}

// forwardWrite is forwardClamped for commands that modify their key.
func (n *Node) forwardWrite(args []string, first, last int) resp.Reply {
	reply := n.forwardClamped(args, first, last)
	n.sync(args[1])
	return reply
}

// pop implements LPOP key [count] and RPOP key [count].
func (n *Node) pop(args []string) resp.Reply {
	if len(args) > 3 {
		return wrongArity(lower(args[0]))
	}
	e := n.index.entries[args[1]]
	if len(args) == 2 {
		reply := n.store.dispatch(args)
		n.sync(args[1])
		return reply
	}
	count, ok := parseInt(args[2])
	switch {
	case !ok || count < 0:
		return resp.ErrorOf("ERR value is out of range, must be positive")
	case e == nil:
		return resp.Reply{Kind: resp.NilArray}
	case e.kind != "list":
		return errWrongType
	case count == 0:
		return resp.ArrayOf()
	}
	return n.forwardWrite(args, 2, 2)
}
