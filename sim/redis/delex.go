package redis

import (
	"strings"

	"lockstep/sim/redis/resp"
)

// delEx implements DELEX key [IFEQ value|IFNE value] from Redis 8.4, which releases a
// lock without a script.
func (n *Node) delEx(args []string) resp.Reply {
	if len(args) == 2 {
		return n.deleteKey(args[1])
	}
	if len(args) != 4 {
		return wrongArity("delex")
	}
	equal := strings.EqualFold(args[2], "IFEQ")
	switch v, errReply := n.readString(args[1]); {
	case isDigestCondition(args[2]):
		return errDigestCondition
	case errReply.IsError():
		return resp.ErrorOf("ERR Key should be of string type if conditions are specified")
	case !v.IsNil() && !equal && !strings.EqualFold(args[2], "IFNE"): // Redis looks for the key first
		return resp.ErrorOf("ERR Invalid condition. Use IFEQ, IFNE, IFDEQ, or IFDNE")
	}
	return n.deleteIf(args[1], args[3], equal)
}

// delIfEq implements DELIFEQ key value from Valkey 9.
func (n *Node) delIfEq(args []string) resp.Reply { return n.deleteIf(args[1], args[2], true) }

// deleteIf deletes a string if it equals, or does not equal, a value.
func (n *Node) deleteIf(name, value string, equal bool) resp.Reply {
	v, errReply := n.readString(name)
	switch {
	case errReply.IsError():
		return errReply
	case v.IsNil() || (v.Text == value) != equal:
		return resp.IntOf(0)
	}
	return n.deleteKey(name)
}

func (n *Node) deleteKey(name string) resp.Reply {
	if n.index.entries[name] == nil {
		return resp.IntOf(0)
	}
	n.remove(name)
	return resp.IntOf(1)
}

func (n *Node) del(args []string) resp.Reply {
	deleted := int64(0)
	for _, name := range args[1:] {
		deleted += n.deleteKey(name).Int
	}
	return resp.IntOf(deleted)
}
