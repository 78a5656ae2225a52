//go:build long

package cli

import (
	"bufio"
	"context"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"os"
	"strings"
	"testing"
	"time"

	"lockstep/server/testing/testenv"
)

// teachClient is a browser that visits a running teach.
type teachClient struct {
	http.Client
	t    *testing.T
	root string
}

// startTeaching runs a teach command, and returns the browser that has redeemed its ticket.
func startTeaching(t *testing.T, args ...string) *teachClient {
	home := t.TempDir()
	for _, name := range []string{"HOME", "XDG_CONFIG_HOME", "AppData", "PATH"} { // without Redis or a browser
		t.Setenv(name, home)
	}
	t.Setenv("BROWSER", "")
	ctx, cancel := context.WithCancel(t.Context())
	terminal, stdout := io.Pipe()
	ended := make(chan error, 1)
	go func() {
		ended <- execute(&environment{ctx: ctx, stdin: strings.NewReader(""), stdout: stdout, stderr: t.Output()}, append(args, "--addr", "127.0.0.1:0"))
		stdout.Close()
	}()
	t.Cleanup(func() { cancel(); mustSucceed(t, testenv.Receive(t, ended)) })
	for lines := bufio.NewScanner(terminal); lines.Scan(); {
		if link, ok := strings.CutPrefix(lines.Text(), "Choose a talk at "); ok {
			go io.Copy(io.Discard, terminal)
			root, ticket, _ := strings.Cut(link, "/teach#")
			c := &teachClient{t: t, root: root}
			c.Jar, _ = cookiejar.New(nil)
			c.send("POST", "/en/teach", url.Values{"ticket": {ticket}})
			return c
		}
	}
	t.Fatal("teach printed no link")
	return nil
}

func (c *teachClient) send(method, path string, form url.Values) (page, finalPath string) {
	c.t.Helper()
	r, err := http.NewRequest(method, c.root+path, strings.NewReader(form.Encode()))
	mustSucceed(c.t, err)
	r.Header = http.Header{"Origin": {c.root}, "Content-Type": {"application/x-www-form-urlencoded"}}
	response, err := c.Do(r)
	mustSucceed(c.t, err)
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	mustSucceed(c.t, err)
	return string(body), response.Request.URL.Path
}

func (c *teachClient) shows(path, text string) bool {
	page, _ := c.send("GET", path, nil)
	return strings.Contains(page, text)
}

func (c *teachClient) waitFor(path, text string) {
	c.t.Helper()
	for deadline := time.Now().Add(time.Minute); !c.shows(path, text); time.Sleep(100 * time.Millisecond) {
		if time.Now().After(deadline) {
			c.t.Fatalf("%s never showed %q", path, text)
		}
	}
}

// filesVersion returns the version of the instructor's files that a room's page announces, or "".
func (c *teachClient) filesVersion(room string) string {
	page, _ := c.send("GET", room, nil)
	_, rest, _ := strings.Cut(page, ` data-version="`)
	version, _, _ := strings.Cut(rest, `"`)
	return version
}

func TestTheTutorialsTalkIsGivenAndEdited(t *testing.T) {
	testenv.NeedGenerated(t)
	tutorial, err := os.ReadFile("../../docs/authoring.md")
	mustSucceed(t, err)
	t.Chdir(t.TempDir())
	var command []string
	for _, block := range exampleBlock.FindAllStringSubmatch(string(tutorial), -1) {
		if body := block[2] + block[4]; exampleFile.MatchString(body) {
			runExample(t, ".", "", body)
		} else if strings.HasPrefix(body, "lockstep teach") {
			command = strings.Fields(body)[1:]
			break
		}
	}
	const file, slide, badList = "week-1.en.md", "A pause can outlast any TTL.", "- {id: old, title: Old, lessons: [bakry]}\n"
	talk, err := os.ReadFile("lessons/" + file)
	mustSucceed(t, err)
	saveFile(t, ".", "talks.yaml", badList)

	instructor := startTeaching(t, command...)
	instructor.waitFor("/en/teach", "talks.yaml:1: ")
	instructor.waitFor("/zh/teach", "Why we charged twice")
	_, room := instructor.send("POST", "/en/room/open", url.Values{"talk": {"week-1"}})
	instructor.waitFor(room, "billing/charge-once")
	firstVersion := instructor.filesVersion(room)

	saveFile(t, ".", file, strings.Replace(string(talk), "from:", "form:", 1))
	instructor.waitFor("/en/teach", file+":10: ")
	if !instructor.shows(room, slide) || !instructor.shows("/en/teach", "rooms keep the previous version") {
		t.Error("after a mistake, want the room to keep its slides, and the list to say so")
	}
	learner := &teachClient{t: t, root: instructor.root}
	if learner.shows("/en/teach", file) || learner.shows("/watch", file) {
		t.Error("a learner sees the instructor's files")
	}

	// The mistake that was there at the start holds no edit back, even on another line.
	saveFile(t, ".", "talks.yaml", "\n"+badList)
	saveFile(t, ".", file, strings.Replace(string(talk), slide, "An edited slide.", 1))
	instructor.waitFor(room, "An edited slide.")
	if instructor.filesVersion(room) == firstVersion {
		t.Error("after an edit, the room's page has the same version, so the other screens would not follow")
	}
	instructor.waitFor("/en/teach", "may be missing below")
	if entries, _ := os.ReadDir("."); len(entries) != 1 {
		t.Errorf("teach created files beside the lessons: %v", entries)
	}
}
