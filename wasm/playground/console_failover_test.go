package playground

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"lockstep/sim/trace"
	"lockstep/web/playground/tap"
)

const (
	askSentinel    = "$ redis-cli -p 26379 SENTINEL get-master-addr-by-name shop"
	askedOfS1      = "s1> SENTINEL get-master-addr-by-name shop"
	forceFailover  = "$ redis-cli -p 26379 SENTINEL FAILOVER shop"
	namesN1        = "1) \"127.0.0.1\"\n2) \"6379\""
	namesN2        = "1) \"127.0.0.1\"\n2) \"6380\""
	enoughForSleep = 4 // seconds of the visitor's time
)

// newTutorialCluster returns a Sentinel cluster whose servers have the addresses of Redis's own tutorial.
func newTutorialCluster(t *testing.T) *harness {
	r := newCluster(t, "try-sentinel", "")
	r.pasteWith("redis-cli -p 6380\nredis-cli -p 26379\nredis-cli -p 6379", "n2", "s1", "n1")
	return r
}

// play pastes some lines, and waits as long as a sleep may take.
func (r *harness) play(lines ...string) {
	r.enter("n1", strings.Join(lines, "\n"))
	r.exchangeFor(enoughForSleep)
}

func readTutorial(t *testing.T, name string) string {
	text, err := os.ReadFile("testdata/failovers/" + name + ".txt")
	if err != nil {
		t.Fatal(err)
	}
	return strings.TrimSpace(string(text))
}

func (r *harness) wantVerbs(want string) {
	r.Helper()
	var verbs []string
	for _, a := range r.currentRun().Actions {
		verbs = append(verbs, a.Verb.String())
	}
	if got := strings.Join(verbs, " "); got != want {
		r.Errorf("the run's actions are %q, want %q", got, want)
	}
}

func TestFailoverTutorialsPlayToTheirEnd(t *testing.T) {
	for name, end := range map[string]string{
		"forced":  namesN2 + "\nn2> SET lock:cart b NX PX 30000\nOK",
		"stopped": namesN2 + "\nn2> GET lock:cart\n\"a\"",
		"frozen":  "s1> sentinel get-master-addr-by-name shop\n" + namesN2,
	} {
		for motion, reduced := range map[string]bool{"full motion": false, "reduced motion": true} {
			t.Run(name+", "+motion, func(t *testing.T) {
				r := newTutorialCluster(t)
				r.v.SetReducedMotion(reduced)
				r.play(readTutorial(t, name))
				r.wantInLog(end)
				r.wantInLog("n2 takes over")
				r.reopened().wantInLog(end)
			})
		}
	}
}

func TestSleepLetsItsTimePass(t *testing.T) {
	for name, tt := range map[string]struct{ sleep, want string }{
		"a fraction":    {"sleep 0.5", "(integer) 99"},
		"seconds":       {"$ sleep 40", "(integer) 60"},
		"after the TTL": {"sleep 10m", "(integer) -2"},
	} {
		t.Run(name, func(t *testing.T) {
			r := newCluster(t, "try-redis", "")
			r.play("SET k v EX 100", tt.sleep, "TTL k")
			r.wantInLog("OK", "$ "+strings.TrimPrefix(tt.sleep, "$ "))
			r.wantLogEnd("n1> TTL k", tt.want)
		})
	}
}

func TestSleepPassesAfterTheRunsEnd(t *testing.T) {
	r := newCluster(t, "try-redis", "")
	r.play("sleep 90")
	r.play("sleep 30")
	r.enter("n1", "INFO server")
	r.wantInLog("$ sleep 90", "90 s of simulated time passes.", "$ sleep 30")
	r.wantInLog("uptime_in_seconds:120")
}

func TestSleepInARunWithClients(t *testing.T) {
	for motion, reduced := range map[string]bool{"full motion": false, "reduced motion": true} {
		t.Run(motion, func(t *testing.T) {
			r := newSentinelShop(t)
			r.v.SetReducedMotion(reduced)
			r.play("SET k v EX 100", "sleep 3", "TTL k")
			r.wantLogEnd("n1> TTL k", "(integer) 97")
		})
	}
}

func TestLongSleepIsRefused(t *testing.T) {
	r := newCluster(t, "try-redis", "")
	r.enter("n1", "PING\nsleep 601")
	r.wantRefusal("PING\nsleep 601", "Line 2: Nothing was run, because a sleep can last at most 10 minutes.")
}

func TestLeavingASleepReturnsHeldCommands(t *testing.T) {
	for name, leave := range map[string]func(r *harness){
		"undo":       func(r *harness) { r.press("undo", "") },
		"start over": func(r *harness) { r.press("start-over", "") },
		"rewind":     func(r *harness) { r.key("Home") },
	} {
		t.Run(name, func(t *testing.T) {
			r := newCluster(t, "try-redis", "")
			r.enter("n1", "SET k v EX 100\nsleep 50\nDEL k\nsleep 1")
			leave(r)
			r.wantRefusal("DEL k\nsleep 1", "")
			r.wantLog()
		})
	}
}

func TestPasteWaitsForAFailover(t *testing.T) {
	for name, cause := range map[string]string{
		"a forced one":      forceFailover,
		"a crash":           "$ redis-cli -p 6379 DEBUG SEGFAULT",
		"too short a sleep": "$ redis-cli -p 6379 SHUTDOWN\n$ sleep 0.1",
	} {
		t.Run(name, func(t *testing.T) {
			r := newTutorialCluster(t)
			r.play(cause, askSentinel, "redis-cli -h s2 SENTINEL get-master-addr-by-name shop")
			r.wantInLog(r.remark("failover.wait"))
			r.wantInLog(askedOfS1, namesN2, "s2> SENTINEL get-master-addr-by-name shop", namesN2)
		})
	}
}

func TestTypedQueryDuringAFailoverHasAHint(t *testing.T) {
	for _, cause := range []string{forceFailover, "SHUTDOWN"} {
		r := newTutorialCluster(t)
		r.submit("n1", cause)
		r.enter("n1", askSentinel)
		r.wantInLog(askedOfS1, namesN1, r.remark("failover.again"))

		r.exchangeFor(10)
		r.enter("n1", askSentinel)
		r.wantLogEnd(askedOfS1, namesN2)
	}
}

func TestFailoverBackIsTold(t *testing.T) {
	r := newTutorialCluster(t)
	r.play(forceFailover, "sleep 3", forceFailover, askSentinel)
	r.exchangeFor(enoughForSleep)
	r.wantInLog("n1 takes over again.")
	r.wantInLog(askedOfS1, namesN1)
}

func TestElectedFailoverBackIsToldOnce(t *testing.T) {
	r := newTutorialCluster(t)
	r.play("n1> DEBUG SLEEP 10", "n2> DEBUG SLEEP 10")
	r.exchangeFor(enoughForSleep)
	if got := strings.Count(r.log(), "n1 takes over"); got != 1 {
		t.Errorf("n1 takes over %d times, want once:\n%s", got, r.log())
	}
}

func TestShutdownIsACrash(t *testing.T) {
	r := newTutorialCluster(t)
	r.enter("n1", "shutdown nosave")
	r.wantVerbs("crash")
	r.wantInLog("n1> shutdown nosave", "The console crashes n1")
	r.reopened().wantLog("n1 crashes.")

	r.press("undo", "")
	r.wantLog()
	r.press("redo", "")
	r.wantInLog("n1> shutdown nosave")
	r.enter("n1", "SHUTDOWN")
	r.wantInLog("n1> SHUTDOWN", connectionRefused)
}

func TestCommandsThatStopAServer(t *testing.T) {
	for _, tt := range []struct{ name, cluster, node, text, verbs string }{
		{"a sentinel", "try-sentinel", "s2", "SHUTDOWN", "crash"},
		{"all nodes", "try-sentinel", tap.EveryNode, "SHUTDOWN", "crash crash"},
		{"all nodes asleep", "try-sentinel", tap.EveryNode, "DEBUG SLEEP 0.1", "partition partition heal heal"},
		{"a lone node asleep", "try-redis", "n1", "DEBUG SLEEP 0.1", ""},
		{"a sentinel has no DEBUG", "try-sentinel", "s1", "DEBUG SLEEP 1", "command"},
		{"another subcommand", "try-redis", "n1", "DEBUG OBJECT lock", "command"},
		{"no subcommand", "try-redis", "n1", "DEBUG", "command"},
		{"in a transaction", "try-redis", "n1", "MULTI\nSHUTDOWN", "command command"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			r := newCluster(t, tt.cluster, "")
			r.enter(tt.node, tt.text)
			r.wantVerbs(tt.verbs)
		})
	}
}

func TestShutdownSaveKeepsTheKeys(t *testing.T) {
	r := newCluster(t, "try-redis", "")
	r.enter("n1", "SET k v\nSHUTDOWN SAVE")
	r.press("tap", "node:n1")
	r.enter("n1", "GET k")
	r.wantLogEnd("n1> GET k", `"v"`)
}

func TestShutdownInAnOldLinkIsStillRefused(t *testing.T) {
	r := clusterWith(t, "try-redis", trace.Second, "n1", "SHUTDOWN")
	r.wantLogEnd("is not simulated", r.remark("shutdown"))
}

func TestDebugSleepIsOneStepOfUndo(t *testing.T) {
	for name, open := range map[string]func(*testing.T) *harness{"an empty cluster": newTutorialCluster, "the shop": newSentinelShop} {
		t.Run(name, func(t *testing.T) {
			r := open(t)
			r.play("DEBUG SLEEP 8")
			r.wantVerbs("partition heal")
			r.wantInLog("n1> DEBUG SLEEP 8", "To stand for this sleep, the console cuts n1 off from every machine for 8 s.")
			r.press("undo", "")
			r.wantVerbs("")
		})
	}
}

func TestDebugSleepHealsOnlyItsOwnLinks(t *testing.T) {
	r := newCutCluster(t)
	r.play("DEBUG SLEEP 1", "n2> GET x")
	r.wantLogEnd("n2> GET x", "(nil)")
	if st := r.s.playback.shown.player.State(); !st.Link("n1", "n2").Cut {
		t.Error("replication is healed, want it still cut")
	}
}

func TestDebugSleepEndsAfterATap(t *testing.T) {
	r := newTutorialCluster(t)
	r.enter("n1", "DEBUG SLEEP 30\nPING")
	r.press("tap", "node:s3")
	r.exchangeFor(enoughForSleep)
	r.wantVerbs("partition crash heal command")
}

func TestCommandWaitsForAnInterruptedDebugSleep(t *testing.T) {
	for name, interrupt := range map[string]func(r *harness) *harness{
		"a reload": (*harness).reloaded,
		"rewinding": func(r *harness) *harness {
			r.exchangeFor(enoughForSleep)
			r.s.playback.shown.player.SeekTo(trace.Time(10*trace.Second), -1)
			return r
		},
	} {
		for node, want := range map[string]string{
			"n1":          "partition heal command",
			tap.EveryNode: "partition partition heal heal command",
		} {
			t.Run(name+", "+node, func(t *testing.T) {
				r := newTutorialCluster(t)
				r.enter(node, "DEBUG SLEEP 30")
				r = interrupt(r)
				if !r.s.playback.shown.player.State().Link("n1", "s1").Cut {
					t.Fatal("n1 is not cut off, want the playhead in the sleep")
				}

				r.play("PING")
				r.wantVerbs(want)
				r.wantInLog("n1> PING", "PONG")
			})
		}
	}
}

func TestCommandReplacesATapsLaterHeal(t *testing.T) {
	r := newCutCluster(t)
	r.play("sleep 20")
	r.press("tap", replicationLink)
	r.exchange()
	r.wantVerbs("partition command heal")

	r.s.playback.shown.player.SeekTo(trace.Time(10*trace.Second), -1)
	r.play("PING")
	r.wantVerbs("partition command command")
}

func TestScriptPlaysPastItsEcho(t *testing.T) {
	r := newTutorialCluster(t)
	r.play("redis-cli -p 6379 SHUTDOWN", `echo "waiting for failover"`, "sleep 10", strings.TrimPrefix(askSentinel, "$ "))
	r.wantVerbs("crash command")
	r.wantLogEnd(askedOfS1, namesN2)
}

func TestPasteGoesOnIfNothingDependsOnAShellsLine(t *testing.T) {
	for name, text := range map[string]string{
		"no later wait":       "n1> PING\nkill -9 4711\nn1> GET k",
		"a container's shell": "docker exec -it s1 bash\ns1> PING\nn1> GET k",
	} {
		t.Run(name, func(t *testing.T) {
			r := newCluster(t, "try-sentinel", "")
			r.enter("n1", text)
			r.wantLogEnd("n1> GET k", "(nil)")
		})
	}
}

func TestRepliesUseTheVisitorsAddresses(t *testing.T) {
	for _, tt := range []struct{ node, command, want string }{
		{"s1", "SENTINEL REPLICAS shop", `2) "127.0.0.1:6380"`},
		{"s1", "SENTINEL MASTER shop", `4) "127.0.0.1"`},
		{"s2", "SENTINEL SENTINELS shop", `4) "127.0.0.1"`},
		{"s1", "INFO sentinel", "address=127.0.0.1:6379"},
		{"s1", "GET k", "its primary is 127.0.0.1:6379"},
		{"n1", "ROLE", "\"127.0.0.1\"\n      2) \"6380\""},
		{"n2", "ROLE", "\"127.0.0.1\"\n3) (integer) 6379"},
		{"n1", "INFO replication", "ip=127.0.0.1,port=6380"},
		{"n2", "INFO replication", "master_host:127.0.0.1\nmaster_port:6379"},
		{"n2", "INFO server", "tcp_port:6380"},
	} {
		t.Run(tt.node+" "+tt.command, func(t *testing.T) {
			r := newTutorialCluster(t)
			r.enter(tt.node, tt.command)
			r.wantInLog(tt.want)
			if _, reply, _ := strings.Cut(r.log(), "\n"); regexp.MustCompile(`\b(n1|n2|s1)\b`).MatchString(reply) {
				t.Errorf("the reply has a simulated address, want none:\n%s", reply)
			}
		})
	}
}

func TestAValueKeepsItsAddress(t *testing.T) {
	r := newTutorialCluster(t)
	r.enter("n1", "RPUSH l n2 6379\nLRANGE l 0 -1")
	r.wantLogEnd(`1) "n2"`, `2) "6379"`)
}

func TestAddressInASentinelsPrintedReplyIsAskedFor(t *testing.T) {
	r := newCluster(t, "try-sentinel", "")
	r.enter("n1", readTutorial(t, "frozen"))
	r.wantQuestion("127.0.0.1:6379 127.0.0.1:26379 127.0.0.1:6380")
	r.chooseNodes("n1", "s1", "n2")
	r.exchangeFor(enoughForSleep)
	r.wantLogEnd(namesN2)
}

func TestOtherPrintedRepliesNeedNoAnswer(t *testing.T) {
	for _, tt := range []struct{ name, cluster, text, want string }{
		{"the console's own log", "try-sentinel", askedOfS1 + "\n1) \"n2\"\n2) \"6379\"", ""},
		{"a list", "try-sentinel", "n1> LRANGE l 0 -1\n" + namesN2, ""},
		{"no sentinels", "try-five-nodes", askSentinel + "\n" + namesN2, "127.0.0.1:26379"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			r := newCluster(t, tt.cluster, "")
			r.enter("n1", tt.text)
			r.wantQuestion(tt.want)
		})
	}
}

func TestPrimaryWithoutAnAddressHasARemarkUntilItGetsOne(t *testing.T) {
	r := newCluster(t, "try-sentinel", "")
	r.pasteWith("$ redis-cli -p 6379 DEBUG sleep 30\n"+askSentinel, "n1", "s1")
	r.exchangeFor(enoughForSleep)
	r.wantLogEnd(`1) "n2"`, `2) "6379"`, "You have given n2 no address, so the reply has its simulated one.")

	r.pasteWith("redis-cli -p 6380", "n2")
	r.wantInLog(namesN2)
}

func TestSentinelConfIsExplainedOnce(t *testing.T) {
	const (
		conf        = "sentinel monitor orders 10.4.0.1 6379 2\nsentinel down-after-milliseconds orders 8000"
		explanation = "Line 1 was not run, because it belongs in sentinel.conf. Lockstep’s sentinels are already configured. " +
			"Other lines with this reason: 2."
	)
	r := newCluster(t, "try-sentinel", "")
	r.enter("n1", conf)
	r.wantRefusal(conf, explanation)
	r.enter("n1", conf+"\nPING")
	r.wantLog(explanation, "n1> PING", "PONG")
}

func TestOnlyACommandThatASentinelAcceptsIsSentThere(t *testing.T) {
	for _, words := range []string{
		"", "masters", "masters a", "myid", "master", "master a", "get-master-addr-by-name a", "replicas a", "slaves a",
		"sentinels a", "ckquorum a", "failover a", "RESET a", "SET a quorum 1", "remove a", "help",
	} {
		r := newCluster(t, "try-sentinel", "")
		r.enter("n1", "SENTINEL "+words)
		advised := strings.Contains(r.log(), "Choose s1")

		r.enter("s1", "clear\nSENTINEL "+words)
		if accepted := !strings.Contains(r.log(), "(error)"); advised != accepted {
			t.Errorf("SENTINEL %s: s1 is advised: %t, want %t", words, advised, accepted)
		}
	}
}
