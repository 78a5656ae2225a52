package redis

import (
	"slices"
	"strings"

	"lockstep/sim/redis/resp"
)

// Miniredis accepts "nan" as a score, which would leave the sorted set without an order. The
// commands in this file reject it.

func isNaN(arg string) bool { return strings.EqualFold(arg, "nan") }

// zadd implements ZADD. It rejects NaN both as a score and as the result of INCR.
func (n *Node) zadd(args []string) resp.Reply {
	for i := len(args) - 2; i > 1; i -= 2 {
		if isNaN(args[i]) {
			return errNotFloat
		}
	}
	before := n.index.state(args[1])
	order, score := incrementOrder(args), resp.Reply{}
	if order != 0 {
		score = n.store.dispatch([]string{"ZSCORE", args[1], args[len(args)-1]})
	}
	reply := n.store.dispatch(args)
	if v := n.store.value(args[1]); v.kind == "zset" {
		for i := 1; i < len(v.parts); i += 2 {
			if v.parts[i] == "NaN" {
				n.store.load(args[1], before.value)
				return resp.ErrorOf("ERR resulting score is not a number (NaN)")
			}
		}
	}
	if score.Kind == resp.Bulk && reply.Kind == resp.Bulk && compareScores(reply.Text, score.Text) != order {
		n.store.load(args[1], before.value)
		return resp.Reply{}
	}
	n.sync(args[1])
	return reply
}

// incrementOrder returns 1 for ZADD with INCR and GT, -1 with INCR and LT, and
// otherwise 0. Miniredis ignores the comparison when it increments.
func incrementOrder(args []string) (order int) {
	incr := false
	for _, option := range args[2 : len(args)-2] {
		switch lower(option) {
		case "incr":
			incr = true
		case "gt":
			order = 1
		case "lt":
			order = -1
		}
	}
	if !incr {
		return 0
	}
	return order
}

// compareScores compares two scores that the store has formatted.
func compareScores(a, b string) int {
	x, _ := parseLongDouble(a)
	y, _ := parseLongDouble(b)
	return x.Cmp(y)
}

// byScore checks the score range in arguments 2 and 3, and forwards the command to
// miniredis.
func (n *Node) byScore(args []string) resp.Reply {
	args = slices.Clone(args)
	for i, bound := range args[2:4] {
		if isNaN(strings.TrimPrefix(bound, "(")) {
			return resp.ErrorOf("ERR min or max is not a float")
		}
		if strings.EqualFold(bound, "(+inf") || strings.EqualFold(bound, "(-inf") {
			args[2+i] += "inity" // miniredis ignores the parenthesis before the short spelling
		}
	}
	return n.store.dispatch(args)
}

func (n *Node) removeByScore(args []string) resp.Reply {
	reply := n.byScore(args)
	n.sync(args[1])
	return reply
}
