package paste

import (
	"slices"
	"strconv"
	"strings"
)

// What redis-cli connects to without -h and -p.
const (
	loopback    = "127.0.0.1"
	defaultPort = "6379"
)

// Sentinel's default port is 26379, and tutorials count up from there.
const (
	firstSentinelPort = 26379
	lastSentinelPort  = 26999
)

// Limits of an address, which a link has to hold.
const (
	maxHostLength = 253
	maxPortLength = 5
)

// SplitAddress splits a name such as "127.0.0.1:6379", and reports whether it is an address.
func SplitAddress(name string) (host, port string, ok bool) {
	i := strings.LastIndex(name, ":")
	if i <= 0 || !isPort(name[i+1:]) {
		return "", "", false
	}
	return name[:i], name[i+1:], true
}

func isNumber(text string) bool { return text != "" && strings.Trim(text, "0123456789") == "" }

func isPort(text string) bool { return isNumber(text) && len(text) <= maxPortLength }

// IsLoopback reports whether a host is the reader's own machine.
func IsLoopback(host string) bool {
	return slices.Contains([]string{loopback, "localhost", "::1", "[::1]"}, strings.ToLower(host))
}

// serverAt returns the node that has a host's name, or else the address, in one spelling for each server.
func serverAt(host, port string, nodes []string) string {
	host = host[strings.LastIndex(host, "@")+1:] // a URL's password must not reach the page's address
	switch {
	case slices.Contains(nodes, host):
		return host
	case IsLoopback(host):
		return loopback + ":" + port
	}
	return strings.ToLower(host[:min(len(host), maxHostLength)]) + ":" + port
}

// isSentinelsName reports whether a server has a sentinel's port, or its name says that it is a sentinel.
func isSentinelsName(server string) bool {
	_, portText, _ := SplitAddress(server)
	port, _ := strconv.Atoi(portText)
	hasPort := firstSentinelPort <= port && port <= lastSentinelPort
	return hasPort || strings.Contains(strings.ToLower(server), "sentinel")
}

// primary returns the server that a REPLICAOF names, or "" for any other line.
func (l *line) primary(nodes []string) string {
	isReplicaOf := l.is("REPLICAOF") || l.is("SLAVEOF")
	if !isReplicaOf || len(l.args) != 3 || !isPort(l.args[2]) {
		return ""
	}
	return serverAt(l.args[1], l.args[2], nodes)
}

// ShortAddress returns ":6380" for "127.0.0.1:6380", and another host's address as it is.
func ShortAddress(address string) string {
	if host, port, _ := SplitAddress(address); host == loopback {
		return ":" + port
	}
	return address
}
