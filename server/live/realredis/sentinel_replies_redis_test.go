//go:build redis

package realredis_test

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	"lockstep/server/live/realredis"
	"lockstep/server/live/realredis/realtest"
	"lockstep/server/testing/coursetest"
	"lockstep/sim/run"
	"lockstep/sim/sentinel"
	"lockstep/sim/trace"
)

// sentinelQuestions change nothing, so they are asked in every state of the cluster.
var sentinelQuestions = []string{
	"PING", "PING hello", "PING a b", "ROLE", "INFO sentinel", "SENTINEL", "SENTINEL master", "SENTINEL masters x",
	"SENTINEL GET-MASTER-ADDR-BY-NAME mymaster", "SENTINEL MASTER mymaster", "SENTINEL MASTERS", "SENTINEL MYID",
	"SENTINEL REPLICAS mymaster", "SENTINEL SLAVES mymaster", "SENTINEL SENTINELS mymaster", "SENTINEL CKQUORUM mymaster",
}

// Both clusters are like the scenario try-sentinel, and go through the same changes.
func TestSentinelRepliesMatchRedis(t *testing.T) {
	t.Parallel()
	c := startTwinClusters(t)
	c.compare("at the start")

	c.failOver("OK")
	c.failOver("(error) INPROG")
	c.compare("after a planned failover")

	c.crash("n2")
	c.compare("after a crash and a failover")
	c.failOver("(error) NOGOODSLAVE")

	c.crash("s2")
	c.crash("s3")
	c.compare("without a quorum")

	c.crash("n1")
	c.compare("without a primary")
}

// twinClusters are a real cluster and a simulated one. Questions go to the sentinel s1 of each.
type twinClusters struct {
	t         *testing.T
	processes map[string]*realredis.Process
	sentinel  *redis.Client

	play    func(*run.Run) ([]trace.Event, error)
	actions []run.Action
	now     trace.Time // of the simulated cluster
}

func startTwinClusters(t *testing.T) *twinClusters {
	primary, replica := realtest.Server(t, realredis.Settings{}), realtest.Server(t, realredis.Settings{})
	follower := dialServer(t, replica)
	follower("REPLICAOF 127.0.0.1 " + strconv.Itoa(primary.Port()))
	poll(t, follower, "INFO replication", "master_link_status:up")

	processes := map[string]*realredis.Process{"n1": primary, "n2": replica}
	watch := realredis.Watch{Name: "mymaster", Primary: primary.Addr(), Quorum: 2, DownAfter: 3 * time.Second, FailoverTimeout: 5 * time.Second}
	for _, id := range []string{"s1", "s2", "s3"} {
		processes[id] = realtest.Sentinel(t, watch, realredis.Settings{})
	}

	client := redis.NewClient(&redis.Options{Addr: processes["s1"].Addr(), Protocol: 2, ReadTimeout: time.Minute})
	t.Cleanup(func() { client.Close() })
	return &twinClusters{t: t, processes: processes, sentinel: client, play: coursetest.Player(t)}
}

func (c *twinClusters) crash(id string) {
	c.processes[id].Kill()
	action := run.Action{At: c.now, Verb: run.Crash, Target: id}
	if strings.HasPrefix(id, "s") {
		action.Of = run.OfSentinel
	}
	c.actions = append(c.actions, action)
}

// failOver sends SENTINEL FAILOVER to both clusters, and checks that their replies start with want.
func (c *twinClusters) failOver(want string) {
	c.t.Helper()
	const command = "SENTINEL FAILOVER mymaster"
	c.actions = append(c.actions, c.typed(command))
	simulated := c.lastReply(c.actions)
	if got := c.realReply(command, simulated); got != simulated || !strings.HasPrefix(got, want) {
		c.t.Fatalf("%s: Redis replies %s, and the model %s; want %s", command, got, simulated, want)
	}
}

// compare lets both clusters settle, and checks that they give the same replies.
func (c *twinClusters) compare(state string) {
	c.t.Helper()
	c.now = c.now.Add(trace.Minute)
	deadline := time.Now().Add(90 * time.Second)

	for _, question := range sentinelQuestions {
		simulated := c.lastReply(append(slices.Clone(c.actions), c.typed(question)))
		want := withoutChance(simulated)
		got := withoutChance(c.realReply(question, simulated))
		for got != want && time.Now().Before(deadline) {
			time.Sleep(100 * time.Millisecond)
			got = withoutChance(c.realReply(question, simulated))
		}
		if got != want {
			c.t.Errorf("%s, %s:\nRedis replies %s\nthe model     %s", state, question, got, want)
		}
	}
}

func (c *twinClusters) typed(command string) run.Action {
	return run.Action{At: c.now, Verb: run.Command, Target: "s1", Args: strings.Fields(command)}
}

// lastReply returns the simulated sentinel's reply to the last of some actions.
func (c *twinClusters) lastReply(actions []run.Action) (reply string) {
	events, err := c.play(&run.Run{Scenario: "try-sentinel", Actions: actions})
	realtest.Must(c.t, err)
	for _, e := range events {
		if e.Kind == trace.Exec && e.Who == trace.Operator {
			reply = e.Reply
		} else if e.Kind == trace.Fault && e.What == trace.WhatFailover {
			reply = sentinel.FailoverReply(e.Why).String()
		}
	}
	return reply
}

// realReply returns Redis's reply as a trace would print it, with the simulated servers' addresses. It leaves
// out the fields that the simulated reply lacks.
func (c *twinClusters) realReply(command, simulated string) string {
	var args []any
	for arg := range strings.FieldsSeq(command) {
		args = append(args, arg)
	}
	reply, err := c.sentinel.Do(c.t.Context(), args...).Result()
	if err != nil {
		return "(error) " + err.Error()
	}
	if status, ok := reply.(string); ok && !strings.HasPrefix(simulated, `"`) { // go-redis does not tell a status from a string
		return status
	}

	text := printShared(reply, simulated)
	for id, p := range c.processes {
		port := "6379"
		if strings.HasPrefix(id, "s") {
			port = "26379"
		}
		address := regexp.MustCompile(`127\.0\.0\.1(:|", "|", "port", "|", "master-port", ")` + strconv.Itoa(p.Port()) + `\b`)
		text = address.ReplaceAllString(text, id+"${1}"+port)
	}
	return text
}

// printShared prints a reply without the fields of a server's entry, or of INFO, that simulated lacks.
func printShared(reply any, simulated string) string {
	list, isList := reply.([]any)
	if !isList {
		var kept strings.Builder
		for line := range strings.Lines(fmt.Sprint(reply)) {
			name, _, _ := strings.Cut(line, ":")
			if isField := strings.HasSuffix(line, "\r\n") && name != line; !isField || strings.Contains(simulated, name+":") {
				kept.WriteString(line)
			}
		}
		return strconv.Quote(kept.String())
	}

	isEntry := len(list) > 0 && list[0] == "name"
	var items []string
	for i, item := range list {
		if !isEntry || strings.Contains(simulated, printShared(list[i-i%2], "")) {
			items = append(items, printShared(item, simulated))
		}
	}
	return "[" + strings.Join(items, ", ") + "]"
}

// chanceValues differ between two real clusters too. Each pattern's group is kept.
var chanceValues = []*regexp.Regexp{
	regexp.MustCompile(`("voted-leader", ")[^"]*`),
	regexp.MustCompile(`("config-epoch", ")[1-9]\d*`), // a split vote uses up an epoch
	regexp.MustCompile(`("ip", "s)\d`),                // the order of the other sentinels
	regexp.MustCompile(`("runid", "|"name", "|^")[0-9a-f]{40}`),
}

func withoutChance(reply string) string {
	for _, value := range chanceValues {
		reply = value.ReplaceAllString(reply, "${1}")
	}
	return reply
}
