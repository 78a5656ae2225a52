package playground

import (
	entities "html"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"lockstep/sim/run"
	"lockstep/web/playground/tap"
)

const (
	lockOnPrimary  = "127.0.0.1:6379> SET lock a NX PX 600000"
	writeToReplica = "127.0.0.1:6380> SET foo bar"
	readOnly       = "n2> SET foo bar\n(error) READONLY"
	aSentinel      = "A sentinel"
)

// reopened returns a new tab with the page's link, and so without its storage.
func (r *harness) reopened() *harness {
	r.s.Leave()
	return newCluster(r.T, r.currentRun().Scenario, fragmentOf(r.page.address))
}

// reloaded is like reopened, but keeps the storage.
func (r *harness) reloaded() *harness {
	r.s.Leave()
	return r.withStorage(newCluster(r.T, r.currentRun().Scenario, fragmentOf(r.page.address)))
}

// withStorage returns another page as if it had been loaded in r's tab.
func (r *harness) withStorage(next *harness) *harness {
	next.page.session = r.page.session
	next.s.console.resumed = false
	next.s.figure.Update()
	next.exchange()
	return next
}

func (r *harness) wantAddresses(want string) {
	r.Helper()
	if got := strings.TrimSpace(stripTags(r.view.html[ConsoleList])); got != want {
		r.Errorf("the console shows the addresses %q, want %q", got, want)
	}
}

// asked returns the names in the question's rows.
func (r *harness) asked() (names []string) {
	for _, row := range regexp.MustCompile(`<legend>(.*?)</legend>`).FindAllStringSubmatch(r.view.html[ConsoleQuestion], -1) {
		names = append(names, entities.UnescapeString(row[1]))
	}
	return names
}

func (r *harness) wantQuestion(want string) {
	r.Helper()
	if got := strings.Join(r.asked(), " "); got != want {
		r.Fatalf("the console asks about %q, want %q, after\n%s", got, want, r.log())
	}
}

// chooseNodes presses a button in each of the question's rows, given the start of its label.
func (r *harness) chooseNodes(labels ...string) {
	r.Helper()
	for row, label := range labels {
		pattern := regexp.MustCompile(`data-arg="(` + strconv.Itoa(row) + ` \d*)" aria-pressed="\w+">` + label)
		button := pattern.FindStringSubmatch(r.view.html[ConsoleQuestion])
		if button == nil {
			r.Fatalf("row %d has no button %q: %s", row, label, r.view.html[ConsoleQuestion])
		}
		r.press("console-choose", button[1])
	}
}

// pasteWith enters a text at the prompt's node, and answers its question.
func (r *harness) pasteWith(text string, labels ...string) {
	r.Helper()
	r.enter(r.view.value[ConsoleNode], text)
	r.chooseNodes(labels...)
	r.wantQuestion("")
}

func TestNothingRunsUntilTheLastChoice(t *testing.T) {
	r := newCluster(t, "try-sentinel", "")
	r.enter("n1", "n1> PING\n127.0.0.1:7001> SET foo bar\n127.0.0.1:7000> SET foo bar")
	r.wantQuestion("127.0.0.1:7001 127.0.0.1:7000")
	if strings.Contains(r.view.html[ConsoleQuestion], `aria-pressed="true"`) {
		t.Errorf("a node is preselected: %s", r.view.html[ConsoleQuestion])
	}

	r.chooseNodes("n1 primary")
	r.wantLog()
	r.wantAddresses("")
	r.chooseNodes("n2 replica", "n1 primary")
	r.wantInLog("n1> PING", "PONG", readOnly)
	r.wantLogEnd("n1> SET foo bar", "OK")
}

func TestUsualPortsAreSuggested(t *testing.T) {
	for _, tt := range []struct{ name, addresses, want, left string }{
		{"the usual ports", "localhost:26379 localhost:6379 localhost:6380", "s1 :26379 n1 :6379 n2 :6380", ""},
		{"another host", "a:6380 a:6379", "n2 a:6380 n1 a:6379", ""},
		{"another port", "localhost:6379 localhost:7000", "", "127.0.0.1:7000"},
		{"containers", "replica:6379 master:6379 s:26379", "", "replica:6379 master:6379"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			r := newCluster(t, "try-sentinel", "")
			r.enter("n1", strings.ReplaceAll(tt.addresses+" ", " ", "> PING\n"))
			r.wantLog()
			r.press("console-suggested", "")
			r.wantAddresses(tt.want)

			var left []string
			for _, server := range r.s.console.question.unanswered() {
				left = append(left, server.Name)
			}
			if got := strings.Join(left, " "); got != tt.left {
				t.Errorf("%q have no choice, want %q", got, tt.left)
			}
		})
	}
}

func TestSessionInAContainerLastsAcrossPastes(t *testing.T) {
	r := newCluster(t, "try-sentinel", "")
	r.pasteWith("docker exec -it redis-master redis-cli", "n1")
	r.pasteWith(lockOnPrimary)
	r.wantLog("n1> SET lock a NX PX 600000", "OK")

	r.pasteWith("docker exec -it redis-replica redis-cli", "n2")
	r = r.reloaded()
	r.pasteWith("127.0.0.1:6379> SET foo bar")
	r.wantInLog(readOnly)

	r.pasteWith("exit")
	r.enter("n2", "127.0.0.1:6379> PING")
	r.wantQuestion("127.0.0.1:6379")
}

func TestCommandWithoutAnAddressBindsNothing(t *testing.T) {
	r := newCluster(t, "try-sentinel", "")
	r.enter("n2", "ROLE")
	r.enter(tap.EveryNode, "n2> PING\nall> PING")
	r.wantQuestion("")
	r.wantAddresses("")

	r.pasteWith(lockOnPrimary, "n1")
	r.wantLogEnd("n1> SET lock a NX PX 600000", "OK")
	r.pasteWith(writeToReplica, "n2")
	r.wantInLog(readOnly)
}

func TestEachKindOfNameRunsOnItsChosenNode(t *testing.T) {
	for text, name := range map[string]string{
		"$ docker exec -it redis-replica redis-cli SET foo bar": "redis-replica:6379",
		"127.0.0.1:7000> SET foo bar":                           "127.0.0.1:7000",
		"192.168.1.11:6379> SET foo bar":                        "192.168.1.11:6379",
		"replica> SET foo bar":                                  "replica",
		"root@3f2a:/data# redis-cli SET foo bar":                "3f2a:6379",
	} {
		for node, want := range map[string]string{"n1": "n1> SET foo bar\nOK", "n2": readOnly} {
			t.Run(name+" as "+node, func(t *testing.T) {
				r := newCluster(t, "try-sentinel", "")
				r.enter("n1", "SET a 1")
				r.enter("n1", text)
				r.wantQuestion(name)
				r.chooseNodes(node)
				r.wantInLog(want)
			})
		}
	}
}

func TestAddressKeepsItsNodeThroughAFailover(t *testing.T) {
	r := newCluster(t, "try-sentinel", "")
	r.pasteWith(lockOnPrimary, "n1")
	r.press("tap", "node:n1")
	r.idle(90)
	r.pasteWith("127.0.0.1:6380> GET lock\n127.0.0.1:6379> PING\nlate> PING", "n2 primary", "n1 down")
	r.wantInLog("n2> GET lock", `"a"`, "n1> PING", connectionRefused)
}

func TestLinkKeepsAddressesThatShareANode(t *testing.T) {
	r := newCluster(t, "try-sentinel", "")
	r.pasteWith("a:6379> PING\nb:6379> PING", "n2", "n2")
	r = r.reopened()
	r.wantAddresses("n2 a:6379 n2 b:6379")
	r.pasteWith("a:6379> SET foo bar")
	r.wantInLog(readOnly)
}

func TestReleasedLinkKeepsItsAddresses(t *testing.T) {
	address := func(node, name string) string {
		return "&b=" + node + "." + string(run.AppendBase64(nil, []byte(name)))
	}
	empty := run.Run{Scenario: "try-sentinel"}
	sentinel := "&s=" + string(run.AppendBase64(nil, []byte("127.0.0.1:5000")))
	answers := address("0", ":6379") + address("1", "127.0.0.1:6380") + address("7", "a:1") + address("0", "s2") + sentinel
	r := newCluster(t, "try-sentinel", "r="+empty.Link()+answers)
	r.pasteWith(writeToReplica + "\n127.0.0.1:5000> PING")
	r.wantInLog(readOnly)
	r.wantLogEnd("s1> PING", "PONG")
	r.wantAddresses("n2 :6380 s1 :5000")
}

func TestAnswerLastsUntilStartOver(t *testing.T) {
	r := newCluster(t, "try-sentinel", "")
	r.enter("n1", "PING")
	r.pasteWith(twoPorts, "n1", "n2")
	for range 3 {
		r.press("undo", "")
	}
	r.wantAddresses("n1 :7001 n2 :7002")

	r.press("redo", "")
	r.press("start-over", "")
	r.wantAddresses("")
	r.reopened().wantAddresses("")
	r.press("undo", "")
	r.wantAddresses("n1 :7001 n2 :7002")
}

func TestChangedAnswerMovesTheSession(t *testing.T) {
	r := newCluster(t, "try-sentinel", "")
	r.pasteWith("redis-cli -p 6380", "n1")
	r.press("console-address", "0")
	r.wantQuestion("127.0.0.1:6380")
	r.chooseNodes("n2")
	r.pasteWith("SET foo bar")
	r.wantInLog(readOnly)
	r.reopened().wantAddresses("n2 :6380")
}

func TestUnansweredPasteIsNotLost(t *testing.T) {
	r := newCluster(t, "try-sentinel", "")
	r.enter("n1", twoPorts)
	r.chooseNodes("n1")
	r.press("console-cancel", "")
	r.wantRefusal(twoPorts, "Nothing was run")
	r.wantAddresses("")

	r = newCluster(t, "try-sentinel", "")
	r.enter("n1", writeToReplica)
	r.pasteWith("PING")
	r.wantLog("Not run: “"+writeToReplica+"”", "n1> PING", "PONG")
}

func TestOneRedisAsksOnlyAfterItsFirstAddress(t *testing.T) {
	r := newCluster(t, "try-redis", "")
	r.pasteWith("127.0.0.1:26379> INFO", aSentinel)
	r.pasteWith("a:7001> PING")
	r.wantLogEnd("n1> PING", "PONG")
	for text, want := range map[string]string{"a:7002> PING": "a:7002", "n2> PING": "n2"} {
		r.enter("n1", text)
		r.wantQuestion(want)
	}
}

func TestOneRedisTakesAnyFirstName(t *testing.T) {
	for _, text := range []string{"cache> PING", ":6379> PING", "redis-cli -h ::2 PING"} {
		r := newCluster(t, "try-redis", "")
		r.pasteWith(text)
		r.wantLog("n1> PING", "PONG")
	}
}

func TestThreeServersAreOfferedFiveNodes(t *testing.T) {
	const text = `127.0.0.1:7001> REPLICAOF 127.0.0.1 7000
127.0.0.1:7002> REPLICAOF 127.0.0.1 7000
127.0.0.1:7000> SET lock:report w1 NX EX 600
127.0.0.1:7002> GET lock:report`
	const offer = `<a href="http://example.org/en/play/try-five-nodes"`

	for _, tt := range []struct {
		name, cluster, text string
		answers             []string
		want                bool
	}{
		{"the only node is taken", "try-redis", text, nil, true},
		{"before any answer", "try-sentinel", text, nil, false},
		{"a node is left", "try-sentinel", text, []string{"n2", "s1"}, false},
		{"both nodes are taken", "try-sentinel", text, []string{"n2", "n1"}, true},
		{"only a sentinel is left", "try-sentinel", twoPorts + "\n127.0.0.1:26379> PING", []string{"n1", "n2"}, false},
		{"the largest cluster", "try-five-nodes", text, nil, false},
	} {
		r := newCluster(t, tt.cluster, "")
		r.enter("n1", tt.text)
		r.chooseNodes(tt.answers...)
		if question := r.view.html[ConsoleQuestion]; strings.Contains(question, offer) != tt.want {
			t.Errorf("%s: asks %s, want the offer: %t", tt.name, question, tt.want)
		}
	}

	r := newCluster(t, "try-five-nodes", "")
	r.pasteWith(text, "n2", "n1", "n3")
	r.wantInLog("n2> REPLICAOF n1 6379", "OK")
	r.wantLogEnd("n3> GET lock:report", `"w1"`)
}

func TestTooManyAddressesAreRefused(t *testing.T) {
	var text string
	for port := range maxAddresses + 1 {
		text += "redis-cli -p " + strconv.Itoa(7000+port) + "\n"
	}
	r := newCluster(t, "try-sentinel", "")
	r.enter("n1", text)
	r.wantRefusal(strings.TrimSpace(text), "at most 30 addresses")
}

func TestEveryCommandRunsOnItsChosenNode(t *testing.T) {
	names := rapid.SampledFrom([]string{"n2", "a:6379", "b:6379", "a:6380", "a:1", "master"})
	rapid.Check(t, func(rt *rapid.T) {
		r := newCluster(t, "try-five-nodes", "")
		chosen := map[string]string{"n2": "n2"}
		var want []string
		for _, prompts := range rapid.SliceOfN(rapid.SliceOfN(names, 1, 3), 1, 3).Draw(rt, "pastes") {
			r.enter("n5", strings.Join(prompts, "> PING\n")+"> PING")

			var labels []string
			for _, name := range r.asked() {
				if chosen[name] != "" {
					rt.Fatalf("the console asks about %s again", name)
				}
				chosen[name] = rapid.SampledFrom([]string{"n1", "n2", "n3"}).Draw(rt, "node")
				labels = append(labels, chosen[name])
			}
			r.chooseNodes(labels...)
			for _, name := range prompts {
				want = append(want, chosen[name]+"> PING\nPONG")
			}
		}
		if got := r.log(); got != strings.Join(want, "\n") {
			rt.Fatalf("the log is\n%s\nwant %q", got, want)
		}
	})
}

func TestReloadReturnsTheCommandsThatWait(t *testing.T) {
	r := newCutCluster(t)
	r.enter("n1", "SET a 1\nWAIT 1 20000\nGET a\nAUTH hunter2")
	r = r.reloaded()
	const waiting = "n1> GET a\nn1> AUTH (redacted)"
	r.wantRefusal(waiting, "have not run")

	r.enter("n2", waiting)
	r.exchangeFor(30)
	r.wantInLog("(integer) 0", "n1> GET a", `"1"`)
	r.reloaded().wantRefusal("", "")
}

func TestPasteAtAQuestionOutlastsThePage(t *testing.T) {
	const text = "redis-cli -p 6379 SET a 1\nOK\n127.0.0.1:6380[2]> AUTH hunter2\nredis-cli -a hunter2 -p 26379"
	const kept = "127.0.0.1:6379> SET a 1\n127.0.0.1:6380[2]> AUTH (redacted)\nredis-cli -h 127.0.0.1 -p 26379"

	for _, next := range []string{"try-sentinel", "try-five-nodes"} {
		r := newCluster(t, "try-sentinel", "")
		r.enter("n1", text)
		r.s.Leave()
		r = r.withStorage(newCluster(t, next, ""))
		r.wantRefusal(kept, "have not run")

		r.enter("n1", kept)
		r.wantQuestion("127.0.0.1:6379 127.0.0.1:6380 127.0.0.1:26379")
		r.chooseNodes("n1", "n2", "n2")
		r.reloaded().wantRefusal("", "")
	}
}
