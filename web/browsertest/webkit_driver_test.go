//go:build browser

package browsertest

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"image/png"
	"net"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"lockstep/server/testing/testenv"
)

// webKit drives a window of WebKitGTK or WPE WebKit over WebDriver.
type webKit struct {
	t   *testing.T
	url string // of the session
}

type webDriverParams map[string]any

// elementKey names the field of an element reference in WebDriver.
const elementKey = "element-6066-11e4-a52e-4f735466cecf"

// startProgram runs a program until the test ends. Its children end when the display does.
func startProgram(t *testing.T, cmd *exec.Cmd) {
	var log bytes.Buffer
	cmd.Stderr, cmd.WaitDelay = &log, time.Second
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		cmd.Process.Signal(os.Interrupt) // lets Xvfb remove its socket
		defer time.AfterFunc(waitTimeout, func() { cmd.Process.Kill() }).Stop()
		if cmd.Wait(); t.Failed() {
			t.Logf("%s:\n%s", cmd.Path, &log)
		}
	})
}

// startDisplay starts an X server, because WebKitGTK has no headless mode. It returns its name.
func startDisplay(t *testing.T) string {
	cmd := exec.Command("Xvfb", "-displayfd", "1", "-screen", "0", "1400x1000x24", "-nolisten", "tcp", "-noreset")
	stdout, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	startProgram(t, cmd)
	var number string
	if err := callWithTimeout(func() (err error) {
		number, err = bufio.NewReader(stdout).ReadString('\n')
		return err
	}); err != nil {
		t.Fatalf("starting Xvfb: %v", err)
	}
	return ":" + strings.TrimSpace(number)
}

func needProgram(t *testing.T, name string) (path string) {
	testenv.SkipInSample(t)
	path, err := exec.LookPath(name)
	if err != nil {
		testenv.Missing(t, name)
	}
	return path
}

// startWebKit starts WebKitGTK, which stands in for the current Safari.
func startWebKit(t *testing.T) *webKit {
	driver := needProgram(t, "WebKitWebDriver")
	needProgram(t, "Xvfb")
	w := startWebKitDriver(t, driver, webDriverParams{}, "DISPLAY="+startDisplay(t), "WEBKIT_DISABLE_COMPOSITING_MODE=1")
	w.post("/window/rect", webDriverParams{"width": 1366, "height": 900})
	return w
}

// startWPE starts WPE WebKit, with a page of 800x600. Debian 12's version is the engine of Safari 16.0.
func startWPE(t *testing.T) *webKit {
	options := webDriverParams{"binary": needProgram(t, "cog"), "args": []string{"--automation", "--platform=headless"}}
	return startWebKitDriver(t, needProgram(t, "WPEWebDriver"), webDriverParams{"alwaysMatch": webDriverParams{"wpe:browserOptions": options}})
}

func startWebKitDriver(t *testing.T, driver string, capabilities webDriverParams, env ...string) *webKit {
	home, err := os.MkdirTemp("", "webkit") // t.TempDir would fail if a helper wrote to it while it ends
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { os.RemoveAll(home) })

	// The driver cannot report a port that it has chosen.
	free, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	free.Close()
	cmd := exec.Command(driver, "--host=127.0.0.1", fmt.Sprint("--port=", free.Addr().(*net.TCPAddr).Port))
	cmd.Env = append(env, "PATH="+os.Getenv("PATH"), "HOME="+home, "XDG_RUNTIME_DIR="+home, "LANG=C.UTF-8",
		"NO_AT_BRIDGE=1", "GTK_A11Y=none", "GSETTINGS_BACKEND=memory", "DBUS_SESSION_BUS_ADDRESS=disabled:")
	startProgram(t, cmd)

	w := &webKit{t: t, url: "http://" + free.Addr().String()}
	w.retry("starting the driver", func() error { return w.call("GET", "/status", nil, nil) })
	var session struct{ SessionID string }
	w.retry("starting the browser", func() error { // the driver gives up on a browser that starts slowly
		return w.call("POST", "/session", webDriverParams{"capabilities": capabilities}, &session)
	})
	w.url += "/session/" + session.SessionID
	t.Cleanup(func() { w.call("DELETE", "", nil, nil) })
	w.post("/timeouts", webDriverParams{"script": waitTimeout.Milliseconds()})
	return w
}

// call sends a command, and decodes its value into result unless that is nil.
func (w *webKit) call(method, path string, params webDriverParams, result any) error {
	var body bytes.Buffer
	if params != nil {
		if err := json.NewEncoder(&body).Encode(params); err != nil {
			return err
		}
	}
	request, err := http.NewRequest(method, w.url+path, &body)
	if err != nil {
		return err
	}
	response, err := (&http.Client{Timeout: waitTimeout}).Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	var reply struct{ Value json.RawMessage }
	switch err := json.NewDecoder(response.Body).Decode(&reply); {
	case err != nil:
		return err
	case response.StatusCode != http.StatusOK:
		return fmt.Errorf("%s: %s", path, reply.Value)
	case result == nil:
		return nil
	}
	return json.Unmarshal(reply.Value, result)
}

func (w *webKit) post(path string, params webDriverParams) {
	w.t.Helper()
	if err := w.call("POST", path, params, nil); err != nil {
		w.t.Fatal(err)
	}
}

// retry repeats an attempt until it succeeds.
func (w *webKit) retry(what string, attempt func() error) {
	w.t.Helper()
	deadline := time.Now().Add(waitTimeout)
	for err := attempt(); err != nil; err = attempt() {
		if time.Now().After(deadline) {
			w.t.Fatalf("%s: %v", what, err)
		}
		time.Sleep(100 * time.Millisecond)
	}
}

func (w *webKit) open(url string) {
	w.t.Helper()
	w.post("/url", webDriverParams{"url": url})
}

// wait blocks until a JavaScript expression is truthy.
func (w *webKit) wait(condition string) {
	w.t.Helper()
	script := "if (!(" + condition + ")) throw new Error('not yet')"
	w.retry("waiting for "+condition, func() error {
		return w.call("POST", "/execute/sync", webDriverParams{"script": script, "args": []any{}}, nil)
	})
}

func (w *webKit) waitForText(selector, text string) {
	w.t.Helper()
	w.wait(fmt.Sprintf(`[...document.querySelectorAll(%q)].some(el => el.checkVisibility() && el.textContent.includes(%q))`, selector, text))
}

// click clicks an element with the mouse, as soon as it is there and nothing covers it.
func (w *webKit) click(selector string) {
	w.t.Helper()
	w.retry("clicking "+selector, func() error {
		var element map[string]string
		if err := w.call("POST", "/element", webDriverParams{"using": "css selector", "value": selector}, &element); err != nil {
			return err
		}
		return w.call("POST", "/element/"+element[elementKey]+"/click", webDriverParams{}, nil)
	})
}

// drag moves the middle of an element sideways with the mouse.
func (w *webKit) drag(selector string, dx int) {
	w.t.Helper()
	var at [2]int
	script := fmt.Sprintf(`const r = document.querySelector(%q).getBoundingClientRect();
		return [r.left + r.width / 2, r.top + r.height / 2].map(Math.round)`, selector)
	if err := w.call("POST", "/execute/sync", webDriverParams{"script": script, "args": []any{}}, &at); err != nil {
		w.t.Fatal(err)
	}
	w.post("/actions", webDriverParams{"actions": []webDriverParams{{"type": "pointer", "id": "mouse", "actions": []webDriverParams{
		{"type": "pointerMove", "x": at[0], "y": at[1]},
		{"type": "pointerDown", "button": 0},
		{"type": "pointerMove", "x": at[0] + dx, "y": at[1]},
		{"type": "pointerUp", "button": 0},
	}}}})
}

// waitForPaint blocks until the middle of an element's first line of text has dark and light pixels.
func (w *webKit) waitForPaint(selector string) {
	w.t.Helper()
	script := fmt.Sprintf(`const range = document.createRange();
		range.selectNodeContents([...document.querySelectorAll(%q)].find(el => el.checkVisibility()));
		const {left, right, top, bottom} = [...range.getClientRects()].find(r => r.width > 30);
		return [left, right, top, bottom].map(Math.round)`, selector)
	w.retry("waiting for the pixels of "+selector, func() error {
		var box [4]int
		var encoded []byte
		if err := w.call("POST", "/execute/sync", webDriverParams{"script": script, "args": []any{}}, &box); err != nil {
			return err
		}
		if err := w.call("GET", "/screenshot", nil, &encoded); err != nil {
			return err
		}
		picture, err := png.Decode(bytes.NewReader(encoded))
		if err != nil {
			return err
		}
		darkest, lightest := uint32(0xffff), uint32(0)
		for x := box[0]; x < box[1]; x++ {
			_, green, _, _ := picture.At(x, (box[2]+box[3])/2).RGBA()
			darkest, lightest = min(darkest, green), max(lightest, green)
		}
		if lightest < darkest+0x4000 {
			return fmt.Errorf("the area %v is blank", box)
		}
		return nil
	})
}
