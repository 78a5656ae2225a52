package paste

import (
	"slices"
	"strings"

	"lockstep/sim/redis/resp"
	"lockstep/web/text/rediscli"
)

// replyTypes start the replies that redis-cli prints with their type, such as "(integer) 1".
var replyTypes = []string{"(integer)", "(nil)", "(error)", "(empty", "(double)", "(true)", "(false)"}

// Printed is the kind of reply that a text shows for a command.
type Printed int

// The kinds. The zero Printed means that the text shows no reply.
const (
	PrintedValue Printed = iota + 1
	PrintedError
	PrintedClusterError // one that only Redis Cluster gives, such as MOVED
)

var clusterErrors = []string{"MOVED", "ASK", "CROSSSLOT", "CLUSTERDOWN", "TRYAGAIN"}

// printedReply returns the kind of the reply that some rows start with, after any blank ones.
func printedReply(rows []string) Printed {
	for len(rows) > 0 && tidy(rows[0]) == "" {
		rows = rows[1:]
	}
	if !isReply(rows) {
		return 0
	}
	if !rediscli.IsError(tidy(rows[0])) {
		return PrintedValue
	}

	_, message := cutWord(tidy(rows[0]))
	if code, _ := cutWord(message); slices.Contains(clusterErrors, code) {
		return PrintedClusterError
	}
	return PrintedError
}

// readPrintedPrimary reads the address in the rows below l, if l asks a sentinel for the primary's. A tutorial
// often names the new primary nowhere else.
func (l *line) readPrintedPrimary(rows, nodes []string) {
	if !l.is("SENTINEL") || !resp.WordIs(l.args, 1, "GET-MASTER-ADDR-BY-NAME") || len(rows) < 2 {
		return
	}

	host, hasHost := strings.CutPrefix(strings.TrimSpace(tidy(rows[0])), `1) "`)
	port, hasPort := strings.CutPrefix(strings.TrimSpace(tidy(rows[1])), `2) "`)
	host, _, _ = strings.Cut(host, `"`)
	port, _, _ = strings.Cut(port, `"`)
	if hasHost && hasPort && host != "" && isPort(port) {
		l.printedPrimary = serverAt(host, port, nodes)
	}
}

// isReply reports whether the first of some rows belongs to a reply, as redis-cli prints it.
func isReply(rows []string) bool {
	if len(rows) == 0 {
		return false
	}

	row := strings.TrimSpace(rows[0])
	isInfoHeading := strings.HasPrefix(row, "# ") && len(strings.Fields(row)) == 2 && len(rows) > 1 && isInfoField(rows[1])
	return isInfoHeading || isInfoField(row) || isValue(row)
}

// isNodesReply reports whether a row is like "n1: OK", as the console prints it after a command to all nodes.
func isNodesReply(row string, nodes []string) bool {
	node, reply, _ := strings.Cut(row, ": ")
	return slices.Contains(nodes, node) && isValue(reply)
}

// isValue reports whether a row is a string, a status or a typed value, after any list's numbers: `2) 1) "a"`.
func isValue(row string) bool {
	first, rest := cutWord(row)
	if index, isItem := strings.CutSuffix(first, ")"); isItem && isNumber(index) {
		return isValue(strings.TrimSpace(rest))
	}

	isString := len(row) > 1 && row[0] == '"' && row[len(row)-1] == '"'
	isStatus := row == "OK" || row == "PONG" || row == "QUEUED"
	return isString || isStatus || slices.Contains(replyTypes, first)
}

// isInfoField reports whether a row is like "role:master", and unlike "note: it fails" or a URL.
func isInfoField(row string) bool {
	name, value, _ := strings.Cut(strings.TrimSpace(row), ":")
	isName := name != "" && strings.Trim(name, "abcdefghijklmnopqrstuvwxyz0123456789_") == "" && !isNumber(name)
	isOneWord := value != "" && !strings.ContainsAny(value, blanks+"$#>")
	return isName && isOneWord && !strings.HasPrefix(value, "//")
}
