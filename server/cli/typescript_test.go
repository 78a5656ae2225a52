package cli

import (
	"bufio"
	"bytes"
	"context"
	"crypto/rand"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"lockstep/internal/testenv"
)

func runAndCapture(t *testing.T, args ...string) (output string, status int) {
	var out bytes.Buffer
	status = Run(t.Context(), args, &out, &out)
	return out.String(), status
}

func writeProject(t *testing.T, files map[string]string) string {
	dir := t.TempDir()
	for name, text := range files {
		mustSucceed(t, os.MkdirAll(filepath.Dir(filepath.Join(dir, name)), 0o700))
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func TestCompiledPrograms(t *testing.T) {
	const cases = "testdata/cases/programs/"
	pasted, err := os.ReadFile(cases + "pasted.js.txt")
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range []string{
		cases + "typed.ts", cases + "till.service.ts", cases + "two-files/main.js", cases + "async-generator.js",
		filepath.Join(writeProject(t, map[string]string{"pasted.js": string(pasted)}), "pasted.js"),
	} {
		if out, status := runAndCapture(t, "run", file, "--brief"); status != exitOK || !strings.Contains(out, "charged exactly once") {
			t.Errorf("%s: status %d:\n%s", file, status, out)
		}
	}
}

func TestErrorsCiteImportedFiles(t *testing.T) {
	dir := writeProject(t, map[string]string{"main.ts": "import './store'", "store.ts": "type A = 1\n\nthrow new Error('x')"})
	for _, command := range []string{"run", "explore"} {
		if out, _ := runAndCapture(t, command, filepath.Join(dir, "main.ts")); !strings.Contains(out, filepath.Join(dir, "store.ts")+":3: ") {
			t.Errorf("%s:\n%s", command, out)
		}
	}
}

func TestRunWeb(t *testing.T) {
	testenv.Long(t)
	var noise strings.Builder
	for range 4000 {
		noise.WriteString(rand.Text())
	}
	for _, padding := range []string{"", noise.String()} {
		dir := writeProject(t, map[string]string{
			"main.js": "import {job} from './job.ts'; await job()",
			"job.ts":  "import {work} from 'lockstep'\nexport async function job() { const myOwnName = await work() }\n// " + padding,
		})
		ctx, stop := context.WithCancel(t.Context())
		defer stop()
		printed, stdout := io.Pipe()
		status := make(chan int, 1)
		go func() {
			defer stdout.Close()
			status <- Run(ctx, []string{"run", filepath.Join(dir, "main.js"), "--brief", "--web"}, stdout, stdout)
		}()
		transcript, url, _ := strings.Cut(readThrough(t, printed, "Open the run at"), "Open the run at ")
		if strings.Contains(transcript, ", run ") != (padding == "") || strings.Contains(transcript, "Add --web") || !strings.HasPrefix(url, "http://localhost:") {
			t.Fatalf("got:\n%s\n%s", transcript, url)
		}
		os.RemoveAll(dir)
		response, err := http.Get(strings.Fields(url)[0])
		if err != nil {
			t.Fatal(err)
		}
		page, _ := io.ReadAll(response.Body)
		response.Body.Close()
		hash := regexp.MustCompile(`hash (\w+)`).FindStringSubmatch(transcript)[1]
		for _, want := range []string{hash, "myOwnName", `<span class="file push">job.ts</span>`} {
			if !bytes.Contains(page, []byte(want)) {
				t.Errorf("the page (%s) lacks %q", response.Status, want)
			}
		}
		if stop(); <-status != exitOK {
			t.Error("the command failed")
		}
	}
}

// readThrough reads up to the end of the first line that starts with prefix, and discards the rest.
func readThrough(t *testing.T, r io.ReadCloser, prefix string) (text string) {
	defer time.AfterFunc(2*time.Minute, func() { r.Close() }).Stop() // fails the read
	for lines := bufio.NewReader(r); ; {
		line, err := lines.ReadString('\n')
		if text += line; strings.HasPrefix(line, prefix) {
			go io.Copy(io.Discard, lines)
			return text
		} else if err != nil {
			t.Fatalf("no line starts with %q:\n%s", prefix, text)
		}
	}
}
