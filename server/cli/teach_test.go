package cli

import (
	"bufio"
	"context"
	"errors"
	"io"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"lockstep/server/classroom/teachmode"
	"lockstep/server/testing/testenv"
)

func TestTeach(t *testing.T) {
	testenv.NeedGenerated(t)
	home := t.TempDir()
	for _, name := range []string{"HOME", "XDG_CONFIG_HOME", "AppData", "PATH"} { // without Redis or a browser
		t.Setenv(name, home)
	}
	t.Setenv("BROWSER", "")
	t.Chdir(t.TempDir())
	saveFile(t, ".", "notes.md", "# Notes")
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	stdin, keyboard := io.Pipe()
	defer keyboard.Close()
	terminal, stdout := io.Pipe()
	ended := make(chan error, 1)
	go func() {
		ended <- execute(&environment{ctx: ctx, stdin: stdin, stdout: stdout, stderr: stdout}, []string{"teach", "--addr", "127.0.0.1:0"})
		stdout.Close()
	}()
	var printed strings.Builder
	lines := bufio.NewScanner(io.TeeReader(terminal, &printed))
	next := func(prefix string) string {
		t.Helper()
		for lines.Scan() {
			if rest, ok := strings.CutPrefix(lines.Text(), prefix); ok {
				return rest
			}
		}
		t.Fatalf("no line starts with %q: %v\n%s", prefix, <-ended, &printed)
		return ""
	}
	redeem := func(link string) []*http.Cookie {
		t.Helper()
		root, ticket, _ := strings.Cut(link, "/teach#")
		r, err := http.NewRequest("POST", root+"/en/teach", strings.NewReader(url.Values{"ticket": {ticket}}.Encode()))
		mustSucceed(t, err)
		r.Header = http.Header{"Origin": {root}, "Content-Type": {"application/x-www-form-urlencoded"}}
		response, err := http.DefaultTransport.RoundTrip(r)
		mustSucceed(t, err)
		response.Body.Close()
		return response.Cookies()
	}

	next("Phones cannot join, because --addr")
	next("Live demos run on simulated Redis. For real Redis, install it")
	data := strings.TrimSuffix(next("Rooms, classes and synced progress are kept in "), " (new database)")
	if _, err := os.Stat(filepath.Join(data, "lockstep.db")); err != nil || !strings.HasPrefix(data, home) {
		t.Errorf("the data is said to be in %s: %v", data, err)
	}
	next("Opening a room or creating a class requires the link below.")
	next("The folder ./lessons is not in use. To give its talks, restart with --lessons ./lessons")
	first := next("Choose a talk at ")
	next("No browser opened")
	key := redeem(first)
	if len(key) != 1 || len(redeem(first)) != 0 {
		t.Fatalf("want the link to work once; it gave %v", key)
	}
	io.WriteString(keyboard, "\n")
	if len(redeem(next("Choose a talk at "))) != 1 {
		t.Error("the link after Enter does not work")
	}
	cancel()
	for lines.Scan() {
	}
	mustSucceed(t, testenv.Receive(t, ended))
	if strings.Contains(printed.String(), key[0].Value) {
		t.Errorf("the key was printed:\n%s", &printed)
	}
}

func TestTeachSaysWhatPhonesNeedUnderWSL(t *testing.T) {
	list := func() []teachmode.Address { return []teachmode.Address{{IP: netip.MustParseAddr("172.20.0.2")}} }
	for public, want := range map[string]string{"": "only with mirrored networking", "http://laptop.test/": "Phones join at http://laptop.test/"} {
		var out strings.Builder
		server := teaching{Laptop: teachmode.New("key", &teachmode.Network{WSL: true, List: list, Public: public})}
		server.announce(&out, new(services))
		wantContains(t, out.String(), want)
	}
}

func TestTeachDoubtsAVirtualAddress(t *testing.T) {
	for name, want := range map[string]string{"docker0": "Phones may not reach", "wlan0": "Phones join at"} {
		list := func() []teachmode.Address {
			return []teachmode.Address{{IP: netip.MustParseAddr("172.17.0.1"), Interface: name}}
		}
		var out strings.Builder
		server := teaching{Laptop: teachmode.New("key", &teachmode.Network{List: list})}
		server.announce(&out, new(services))
		wantContains(t, out.String(), want)
	}
}

func TestTeachLeavesABusyPort(t *testing.T) {
	busy, err := net.Listen("tcp", "127.0.0.1:0")
	mustSucceed(t, err)
	defer busy.Close()
	addr := busy.Addr().String()
	if got := new(teaching).freeAddr(addr); got != addr {
		t.Errorf("the chosen address %s became %s", addr, got)
	}
	byDefault := &teaching{anyPort: true}
	if got := byDefault.freeAddr(addr); got == addr || "127.0.0.1:"+strconv.Itoa(byDefault.busyPort) != addr {
		t.Errorf("the default address %s became %s, and the busy port is %d", addr, got, byDefault.busyPort)
	}
}

// saveFile writes DATA/lessons/NAME by an atomic rename, as many editors do.
func saveFile(t *testing.T, data, name, text string) string {
	t.Helper()
	path := filepath.Join(data, "lessons", filepath.FromSlash(name))
	if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path+".tmp", []byte(text), 0o644), os.Rename(path+".tmp", path)); err != nil {
		t.Fatal(err)
	}
	return path
}
