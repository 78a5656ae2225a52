package playground

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"lockstep/web/playground/runtree"
)

const droppedShellLine = "$ (a line was dropped here when you left the page)"

func TestPasteStopsAtEachShellLine(t *testing.T) {
	const (
		rest     = "$ sleep 1\n" + askSentinel + "\ndocker compose \\\n  start redis-master\n" + askSentinel
		restored = "sleep 1\n127.0.0.1:26379> SENTINEL get-master-addr-by-name shop\n" + droppedShellLine +
			"\n127.0.0.1:26379> SENTINEL get-master-addr-by-name shop"
	)
	stopped := func(t *testing.T) *harness {
		r := newTutorialCluster(t)
		r.play(askSentinel, "$ docker compose stop redis-master", "$ docker ps", rest)
		r.wantRefusal(rest, "The paste stops at “$ docker compose stop redis-master”")
		return r
	}

	t.Run("after an edit", func(t *testing.T) {
		r := stopped(t)
		r.play("n1> SHUTDOWN", rest)
		r.wantInLog(askedOfS1, namesN2)
		r.wantRefusal(askSentinel, "The paste stops at “docker compose \\ start redis-master”")
	})
	t.Run("after two reloads", func(t *testing.T) {
		r := stopped(t).reloaded().reloaded()
		r.wantLogEnd("The paste stops here, at a shell line.")
		r.wantRefusal(restored, "have not run")
		r.play(restored)
		r.wantInLog(droppedShellLine)
	})
	t.Run("not after the rest is deleted", func(t *testing.T) {
		r := stopped(t)
		r.press("console-emptied", "")
		r.reloaded().wantRefusal("", "")
	})
}

func TestEditedRestKeepsItsMeaning(t *testing.T) {
	for _, tt := range []struct{ name, head, rest, want string }{
		{"bare commands", "PING", "sleep 1\nSET a 1", "n2 PING; n1 SET"},
		{"a script", "#!/bin/sh", "set -e\nsleep 1", "n2 PING"},
		{"a comment", "redis-cli PING", "# redis-cli FLUSHALL\nsleep 1", "n2 PING"},
		{"a later session", "PING", "SET a 1\nsleep 1\nredis-cli -p 6380\nROLE", "n2 PING; n1 SET; n2 ROLE"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			r := newTutorialCluster(t)
			r.play(tt.head, "docker stop a", tt.rest)
			before := len(r.currentRun().Actions)
			r.enter(r.view.value[ConsoleNode], "n2> PING\n"+tt.rest)
			r.exchangeFor(enoughForSleep)

			var ran []string
			for _, a := range r.currentRun().Actions[before:] {
				ran = append(ran, a.Target+" "+a.Args[0])
			}
			if got := strings.Join(ran, "; "); got != tt.want {
				t.Errorf("the rest runs %q, want %q", got, tt.want)
			}
		})
	}
}

func TestInterruptedPasteKeepsItsLaterStop(t *testing.T) {
	const unreached = "docker stop -e PASS=hunter2 a\n$ sleep 1"
	sleeping := func() *harness {
		r := newCluster(t, "try-redis", "")
		r.enter("n1", "SET k v EX 100\nsleep 50\nNow read it.\nGET k\n"+unreached)
		return r
	}

	sleeping().reloaded().wantRefusal("#"+droppedShellLine[1:]+"\nn1> GET k\n"+droppedShellLine+"\nsleep 1", "have not run")

	r := sleeping()
	r.press("undo", "")
	r.wantRefusal("GET k\n"+unreached, "")
	r.enter("n1", "GET k\n"+unreached)
	r.wantInLog("Not run: “Now read it.”", "n1> GET k")
	r.wantRefusal("$ sleep 1", "The paste stops at")
}

func TestJoinedCommandsAreToBeSplit(t *testing.T) {
	for text, returned := range map[string]string{
		"sleep 10 && redis-cli ping":                   "sleep 10 && redis-cli ping",
		"$ redis-cli DEBUG SLEEP 30 &\n" + askSentinel: askSentinel,
	} {
		r := newTutorialCluster(t)
		r.play(text)
		r.wantRefusal(returned, "without &&, & or variables")
	}
}

// The lines of random pastes. Each gets a tag of its own in place of TAG, by which the test follows it.
var (
	randomCommands = []string{
		"GET TAG", "n2> SET TAG v", "$ redis-cli -h n2 -a hunter2 GET TAG", "n1> AUTH TAG hunter2",
		"s1> SENTINEL master TAG", "$ redis-cli -p 26379 sentinel replicas TAG", "$ redis-cli WAIT 0 TAG",
	}
	randomProse      = []string{"Now look at TAG.", "# TAG has the password hunter2", "Del TAG only if it is yours."}
	randomShellLines = []string{
		"$ docker compose stop TAG", "kill -9 TAG", "docker run -e REDIS_PASSWORD=hunter2 --name TAG redis",
		"$ sleep 1 && redis-cli -a hunter2 GET TAG", "export TAG=hunter2",
	}

	lineTag = regexp.MustCompile(`tag\d\d`)
)

// A pasteLedger follows the lines of a random paste through the console.
type pasteLedger struct {
	*harness
	random *rand.Rand
	tags   int
	open   []string // the tags that have not been run, named as skipped or marked as dropped
}

func (p *pasteLedger) newLine(kinds ...[]string) string {
	kind := kinds[p.random.IntN(len(kinds))]
	tag := fmt.Sprintf("tag%02d", p.tags)
	p.tags++
	p.open = append(p.open, tag)
	return strings.Replace(kind[p.random.IntN(len(kind))], "TAG", tag, 1)
}

func (p *pasteLedger) promptLines() []string { return trimmedLines(p.view.value[ConsoleLine]) }

// send enters some lines, and checks that each open one is then in the log or at the prompt.
func (p *pasteLedger) send(lines []string) {
	p.enter("n1", strings.Join(lines, "\n"))
	log := p.log()
	p.open = slices.DeleteFunc(p.open, func(tag string) bool { return strings.Contains(log, tag) })
	for _, tag := range p.open {
		if shown := p.view.value[ConsoleLine] + p.view.text[ConsoleWait]; !strings.Contains(shown, tag) {
			p.Fatalf("%s is lost, want it in the log or at the prompt:\n%s\nabove\n%s", tag, log, shown)
		}
	}
}

// reload checks that each line at the prompt comes back in its place, or else is marked there.
func (p *pasteLedger) reload() {
	before := p.promptLines()
	p.harness = p.reloaded()
	after := p.promptLines()
	if len(after) != len(before) {
		p.Fatalf("after a reload, the prompt has %q, want a line for each of %q", after, before)
	}

	for i, line := range after {
		tag := lineTag.FindString(before[i])
		if strings.Contains(line, "dropped") {
			p.open = slices.DeleteFunc(p.open, func(open string) bool { return open == tag })
		} else if lineTag.FindString(line) != tag {
			p.Fatalf("after a reload, the prompt has %q, want %q or its mark", line, before[i])
		}
	}
}

func (p *pasteLedger) wantNoStoredPassword() {
	p.s.Leave()
	shared, _, err := runtree.Parse(fragmentOf(p.page.address))
	if err != nil {
		p.Fatal(err)
	}
	stored := fmt.Sprint(currentBranch(shared).Run.Actions, shared.Addresses(), p.page.session, p.page.stored)
	if strings.Contains(stored, "hunter2") {
		p.Fatalf("the page stores %s, want no password", stored)
	}
}

// actAtStop does one of the things that a visitor may do with the rest of a paste.
func (p *pasteLedger) actAtStop() {
	lines := p.promptLines()
	at := p.random.IntN(len(lines))
	switch p.random.IntN(5) {
	case 0:
		p.send(lines)
	case 1:
		p.send(slices.Insert(lines, at, p.newLine(randomCommands, randomProse, randomShellLines)))
	case 2:
		lines[at] = p.newLine(randomCommands)
		p.send(lines)
	default:
		p.reload()
	}
}

func TestStoppedPasteLosesNoLine(t *testing.T) {
	const pastes, maxActions = 100, 50
	for seed := range pastes {
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			p := pasteLedger{harness: newTutorialCluster(t), random: rand.New(rand.NewPCG(uint64(seed), 0))}
			lines := []string{p.newLine(randomCommands)}
			for range 4 + p.random.IntN(8) {
				lines = append(lines, p.newLine(randomCommands, randomCommands, randomProse, randomShellLines))
			}
			p.send(append(lines, p.newLine(randomCommands)))

			for actions := 0; len(p.promptLines()) > 0; actions++ {
				if actions == maxActions {
					t.Fatalf("the prompt still has %q, want the paste to end", p.promptLines())
				}
				p.wantNoStoredPassword()
				p.actAtStop()
			}
			p.wantNoStoredPassword()

			ran := lineTag.FindAllString(fmt.Sprint(p.currentRun().Actions), -1)
			if slices.Sort(ran); len(slices.Compact(slices.Clone(ran))) != len(ran) {
				t.Errorf("the run has %q, want each command once", ran)
			}
		})
	}
}
