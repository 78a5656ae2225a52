//go:build browser

package browsertest

import (
	"bufio"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/gorilla/websocket"

	"lockstep/server/testing/testenv"
)

// firefoxPrefs turn off background network features. The remote agent adds Mozilla's
// recommended automation preferences.
var firefoxPrefs = map[string]any{
	"app.normandy.enabled":                       false,
	"app.update.disabledForTesting":              true,
	"browser.newtabpage.enabled":                 false,
	"browser.newtab.preload":                     false,
	"browser.region.network.url":                 "",
	"browser.safebrowsing.update.enabled":        false,
	"browser.startup.homepage_override.mstone":   "ignore",
	"datareporting.healthreport.uploadEnabled":   false,
	"datareporting.policy.dataSubmissionEnabled": false,
	"datareporting.usage.uploadEnabled":          false,
	"dom.push.connection.enabled":                false,
	"extensions.systemAddon.update.enabled":      false,
	"extensions.update.enabled":                  false,
	"media.gmp-manager.updateEnabled":            false,
	"network.captive-portal-service.enabled":     false,
	"network.connectivity-service.enabled":       false,
	"network.dns.disabled":                       true,
	"network.proxy.allow_bypass":                 false,
	"network.proxy.failover_direct":              false,
	"network.proxy.type":                         1,
	"network.trr.mode":                           5,
	"services.settings.server":                   "data:,#remote-settings-dummy/v1",
	"telemetry.fog.test.localhost_port":          -1,
	"ui.prefersReducedMotion":                    0,
}

// firefox drives one tab over WebDriver BiDi, which needs no separate driver program.
type firefox struct {
	t      *testing.T
	conn   *websocket.Conn
	tab    string
	lastID int
}

type bidiParams map[string]any

// bidiResult has the fields that the tests read from the results of commands.
type bidiResult struct {
	Context          string
	Data             []byte // a PDF
	Result           struct{ Value any }
	ExceptionDetails struct{ Text string }
}

func findFirefox(t *testing.T) string {
	testenv.SkipInSample(t)
	for _, name := range []string{"firefox-esr", "firefox", "/Applications/Firefox.app/Contents/MacOS/firefox"} {
		if path, err := exec.LookPath(name); err == nil {
			return path
		}
	}
	testenv.Missing(t, "Firefox")
	return ""
}

// firefoxProfile creates a profile whose proxy refuses everything. Only loopback
// addresses, which bypass proxies, are reachable.
func firefoxProfile(t *testing.T) string {
	proxy := startHTTPServer(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		t.Logf("refused a background request to %s", r.Host)
		w.WriteHeader(http.StatusForbidden)
	}))
	var prefs []byte
	for name, value := range firefoxPrefs {
		prefs = fmt.Appendf(prefs, "user_pref(%q, %#v);\n", name, value)
	}
	for _, name := range []string{"network.proxy.http", "network.proxy.ssl"} {
		prefs = fmt.Appendf(prefs, "user_pref(%q, %q);\nuser_pref(%q, %s);\n", name, proxy.Hostname(), name+"_port", proxy.Port())
	}
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "user.js"), prefs, 0o600); err != nil {
		t.Fatal(err)
	}
	return dir
}

// launchFirefox starts the browser and returns the URL of its remote agent.
func launchFirefox(t *testing.T) string {
	path, profile := findFirefox(t), firefoxProfile(t)
	cmd := exec.CommandContext(t.Context(), path, "--headless", "--no-remote", "--profile", profile, "--remote-debugging-port=0", "about:blank")
	cmd.Env = append(os.Environ(), "HOME="+profile, "MOZ_DISABLE_NONLOCAL_CONNECTIONS=1", "MOZ_CRASHREPORTER_DISABLE=1")
	stderr, err := cmd.StderrPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { cmd.Wait() }) // the process is killed when the test's context ends
	defer time.AfterFunc(waitTimeout, func() { cmd.Process.Kill() }).Stop()
	for lines := bufio.NewScanner(stderr); lines.Scan(); {
		if _, url, ok := strings.Cut(lines.Text(), "WebDriver BiDi listening on "); ok {
			go io.Copy(io.Discard, stderr)
			return url
		}
		t.Log(lines.Text())
	}
	t.Fatal("Firefox did not start its remote agent")
	return ""
}

func startFirefox(t *testing.T) *firefox {
	conn, _, err := websocket.DefaultDialer.Dial(launchFirefox(t)+"/session", nil)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { conn.Close() })
	f := &firefox{t: t, conn: conn}
	f.call("session.new", bidiParams{"capabilities": bidiParams{}})
	f.tab = f.call("browsingContext.create", bidiParams{"type": "tab"}).Context
	f.call("session.subscribe", bidiParams{"events": []string{"log.entryAdded"}, "contexts": []string{f.tab}})
	f.call("browsingContext.setViewport", bidiParams{"context": f.tab, "viewport": bidiParams{"width": 1366, "height": 650}})
	return f
}

// call sends a command and waits for its result. Errors that the page logs fail the test.
func (f *firefox) call(method string, params bidiParams) bidiResult {
	f.t.Helper()
	f.lastID++
	f.conn.SetReadDeadline(time.Now().Add(waitTimeout))
	if err := f.conn.WriteJSON(bidiParams{"id": f.lastID, "method": method, "params": params}); err != nil {
		f.t.Fatal(err)
	}
	for {
		var reply struct {
			ID             int
			Error, Message string
			Result         bidiResult
			Params         struct{ Level, Text string }
		}
		switch err := f.conn.ReadJSON(&reply); {
		case err != nil:
			f.t.Fatalf("%s %v: %v", method, params, err)
		case reply.Error != "" || reply.Result.ExceptionDetails.Text != "":
			f.t.Fatalf("%s %v: %+v", method, params, reply)
		case reply.Params.Level == "error":
			f.t.Errorf("the page logged: %s", reply.Params.Text)
		case reply.ID == f.lastID:
			return reply.Result
		}
	}
}

func (f *firefox) open(url string) {
	f.t.Helper()
	f.call("browsingContext.navigate", bidiParams{"context": f.tab, "url": url, "wait": "complete"})
}

// text evaluates a JavaScript expression and awaits it. It returns "" unless the result is a string.
func (f *firefox) text(expression string) string {
	f.t.Helper()
	reply := f.call("script.evaluate", bidiParams{"expression": expression, "awaitPromise": true, "target": bidiParams{"context": f.tab}})
	text, _ := reply.Result.Value.(string)
	return text
}

// wait blocks until a JavaScript expression is truthy.
func (f *firefox) wait(condition string) {
	f.t.Helper()
	f.text("(async () => { while (!(" + condition + ")) await new Promise(requestAnimationFrame); })()")
}

// click presses a button as soon as it is enabled.
func (f *firefox) click(selector string) {
	f.t.Helper()
	f.wait(fmt.Sprintf("(button => !button.disabled && (button.click(), true))(document.querySelector(%q))", selector))
}
