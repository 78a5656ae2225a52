//go:build long && unix

package cli

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"html"
	"io"
	"net/http"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"lockstep/server/testing/coursetest"
	"lockstep/server/testing/testenv"
	"lockstep/web/text/phrase"
)

var (
	// realRedisWords finds a claim to be real, a process ID, a signal, a version, a setting and a comparison.
	realRedisWords = regexp.MustCompile(`\breal\b|sebenar|真实|\bpid\b|SIG[A-Z]{3,}|(Redis|Valkey) \d|CONFIG SET|simulator|模拟器`)

	simulatedWord = map[string]string{"en": "simulated", "ms": "simulasi", "zh": "模拟"}
)

// inParallel runs subtests that mostly wait, all at once.
type inParallel struct {
	t       *testing.T
	running sync.WaitGroup
}

func (p *inParallel) run(name string, test func(*testing.T)) {
	p.running.Go(func() { p.t.Run(name, test) })
}

// wantSimulatedText checks all that a demo has printed or shown, which starts with its terminal's lines.
func wantSimulatedText(t *testing.T, lang, text string) {
	t.Helper()
	lines := strings.SplitN(text, "\n", 3)
	if len(lines) < 3 {
		t.Fatalf("the demo has printed only %q", text)
	}
	if !strings.Contains(lines[0], simulatedWord[lang]) {
		t.Errorf("the first line is %q, want it to say %s", lines[0], simulatedWord[lang])
	}
	if want := realRedisAdvice(coursetest.Phrases(t, lang)); lines[1] != want {
		t.Errorf("the second line is %q, want %q", lines[1], want)
	}

	rest := lines[0] + "\n" + lines[2]
	if at := realRedisWords.FindStringIndex(rest); at != nil {
		t.Errorf("a simulated demo says %q, in %q", rest[at[0]:at[1]], rest[max(0, at[0]-80):min(len(rest), at[1]+80)])
	}
}

func TestSimulatedDemoStories(t *testing.T) {
	t.Parallel()
	tests := inParallel{t: t}
	defer tests.running.Wait()

	for args, want := range demoStories {
		tests.run(args, func(t *testing.T) {
			story, stderr, status := runDemo(t, args+" --simulated")
			if status != exitOK {
				t.Fatalf("exit status %d: %s%s", status, story, stderr)
			}
			if !regexp.MustCompile("(?s)" + strings.TrimRight(want, " ")).MatchString(story) {
				t.Errorf("the story does not match %s:\n%s", want, story)
			}
			for line := range strings.Lines(story) {
				if strings.HasPrefix(line, "  lockstep demo ") && !strings.Contains(line, " --simulated") {
					t.Errorf("the suggestion %q lacks --simulated", line)
				}
			}
			wantSimulatedText(t, "en", story)
		})
	}
	for _, lang := range []string{"ms", "zh"} {
		for _, name := range []string{"failover", "redlock-crash"} {
			tests.run(name+" in "+lang, func(t *testing.T) {
				story, _, _ := runDemo(t, name+" --simulated --lang "+lang)
				wantSimulatedText(t, lang, story)
			})
		}
	}
}

// Each demo is given to its end on a page, which is read in every language before each step.
func TestNoTextOfASimulatedDemoIsAboutRealRedis(t *testing.T) {
	t.Parallel()
	testenv.NeedGenerated(t)
	tests := inParallel{t: t}
	defer tests.running.Wait()

	for _, args := range []string{"failover", "redlock --ttl 10m", "redlock-crash"} {
		tests.run(args, func(t *testing.T) {
			page := openDemoPage(t, args+" --simulated --web")
			page.give()
			if args == "failover" {
				for _, variant := range []string{"wait", "fencing", "planned"} {
					page.request("POST", "en/command", `{"Control":{"Verb":"what-if","Target":"failover-`+variant+`"}}`)
					page.give()
				}
			}
			wantSimulatedText(t, "en", page.texts.String())
		})
	}
}

// demoPage is the presenter's side of a standalone demo.
type demoPage struct {
	t           *testing.T
	root, token string
	texts       strings.Builder // all that it has printed or shown
}

func openDemoPage(t *testing.T, args string) *demoPage {
	ctx, stop := context.WithCancel(t.Context())
	terminal, stdout := io.Pipe()
	status := make(chan int, 1)
	go func() {
		status <- Run(ctx, strings.Fields("demo "+args), stdout, stdout)
		stdout.Close()
	}()
	t.Cleanup(func() {
		stop()
		io.Copy(io.Discard, terminal)
		testenv.Receive(t, status)
	})

	p := &demoPage{t: t}
	link := regexp.MustCompile(`(http://\S+/)en/#(\w+)`)
	for lines := bufio.NewScanner(terminal); lines.Scan(); {
		fmt.Fprintln(&p.texts, lines.Text())
		if m := link.FindStringSubmatch(lines.Text()); m != nil {
			p.root, p.token = m[1], m[2]
			return p
		}
	}
	t.Fatalf("no link in %q", &p.texts)
	return nil
}

func (p *demoPage) request(method, path, body string) string {
	p.t.Helper()
	r, err := http.NewRequest(method, p.root+path, strings.NewReader(body))
	mustSucceed(p.t, err)
	r.Header = http.Header{"Authorization": {"Bearer " + p.token}, "Content-Type": {"application/json"}}
	response, err := http.DefaultClient.Do(r)
	mustSucceed(p.t, err)
	defer response.Body.Close()

	reply, err := io.ReadAll(response.Body)
	mustSucceed(p.t, err)
	return string(reply)
}

// read notes the panel and a server's menu in a language, and returns the panel's parts.
func (p *demoPage) read(lang string) map[string]string {
	var frame struct {
		Parts     map[string]string `json:"parts"`
		Simulated bool              `json:"simulated"`
	}
	mustSucceed(p.t, json.Unmarshal([]byte(p.request("GET", lang+"/frame", "")), &frame))
	if !frame.Simulated {
		p.t.Errorf("%s: the frame is not marked as simulated", lang)
	}
	if got := frame.Parts["version"]; !strings.Contains(strings.ToLower(got), simulatedWord[lang]) {
		p.t.Errorf("%s: the servers are labelled %q", lang, got)
	}

	fmt.Fprintln(&p.texts, frame.Parts, p.request("GET", lang+"/menu?of=node:n2", ""))
	return frame.Parts
}

// give performs the suggested steps until the demo has a result.
func (p *demoPage) give() {
	nextButton := regexp.MustCompile(`id="live-next"[^>]* data-command="([^"]*)"`)
	for deadline := time.Now().Add(2 * time.Minute); time.Now().Before(deadline); time.Sleep(200 * time.Millisecond) {
		parts := p.read("en")
		next := nextButton.FindStringSubmatch(parts["guide"])
		if next == nil && parts["conclusion"] == "" {
			continue
		}

		for _, lang := range phrase.Languages {
			p.read(lang)
		}
		if next == nil {
			return
		}
		p.request("POST", "en/command", html.UnescapeString(next[1]))
	}
	p.t.Fatal("the demo has no result")
}
