package playground

import (
	"strings"
	"testing"
)

// portNodes are the answers of the reader in these tests.
var portNodes = map[string]string{"5000": "s1", "26379": "s1", "6379": "n1", "6380": "n2", "7001": "n1", "7002": "n2"}

// enterAtPrompt enters each text on the node that the prompt shows by then, and answers its question.
func (r *harness) enterAtPrompt(texts ...string) {
	for _, text := range texts {
		r.enter(r.view.value[ConsoleNode], text)

		var labels []string
		for _, address := range r.asked() {
			labels = append(labels, portNodes[strings.TrimPrefix(address, "127.0.0.1:")])
		}
		r.chooseNodes(labels...)
	}
}

func TestSessionGetsTheNextPaste(t *testing.T) {
	const onPrimary = "n1> SET foo bar\nOK"
	for text, want := range map[string]string{
		"redis-cli -p 6380":                           readOnly,
		"redis-cli -p 6380\nrole":                     readOnly,
		"$ redis-cli -p 6380\n127.0.0.1:6380> role":   readOnly,
		"redis-server &\nredis-cli -a pw -p 6380":     readOnly,
		"redis-cli -p 7001\nredis-cli -p 7002":        readOnly,
		"redis-cli -h n2":                             readOnly,
		"redis-cli -p 7002\nredis-cli -p 7001":        onPrimary,
		"redis-cli -p 6380 role":                      onPrimary,
		"redis-cli -p 6380\nexit":                     onPrimary,
		"redis-cli -p 5000\nsentinel master mymaster": "s1> SET foo bar\n(error) ERR unknown command",
	} {
		t.Run(text, func(t *testing.T) {
			r := newCluster(t, "try-sentinel", "")
			r.enterAtPrompt(text, "SET foo bar")
			r.wantInLog(want)
		})
	}
}

func TestSessionKeepsItsAddressUntilStartOver(t *testing.T) {
	r := newCluster(t, "try-sentinel", "")
	r.enterAtPrompt("redis-cli -p 6380")
	r.wantRefusal("", "Connected to n2")
	newCluster(t, "try-sentinel", fragmentOf(r.page.address)).wantAddresses("n2 :6380")

	r.press("start-over", "")
	r.reopened().wantAddresses("")
	r.enterAtPrompt("PING")
	r.wantLog("n1> PING", "PONG")
}

func TestSessionStaysOnItsNodeThroughAFailover(t *testing.T) {
	r := newCluster(t, "try-sentinel", "")
	r.enterAtPrompt("redis-cli", "SET a 1")
	r.press("tap", "node:n1")
	r.idle(90)
	r.enterAtPrompt("PING")
	r.wantLogEnd("n1> PING", connectionRefused)
}

func TestLinesBesideASessionAreKept(t *testing.T) {
	const text = "redis-server --port 6380\nredis-cli -p 6380"
	r := newCluster(t, "try-sentinel", "")
	r.enterAtPrompt(text)
	r.wantRefusal(text, "needs a shell")
	r.enterAtPrompt("PING")
	r.wantLog("Not run: “redis-server --port 6380”", "n2> PING", "PONG")
}
