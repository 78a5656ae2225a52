package program

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"lockstep/internal/testenv"
	"lockstep/server/real"
	"lockstep/server/real/realtest"
	"lockstep/server/respio"
	"lockstep/sim/trace"
)

// TestRealClients runs each program in the simulator, and in Node.js against a real
// Redis. The commands must match, and so must the output, which shows the replies.
func TestRealClients(t *testing.T) {
	testenv.Long(t)
	node := realtest.Need(t, "node", "to run programs with the real Redis clients")
	packages := check(filepath.Abs("../../../lessons/code/node_modules"))
	needFile(t, packages)
	for _, file := range check(os.ReadDir("testdata/real")) {
		t.Run(file.Name(), func(t *testing.T) {
			path := filepath.Join("testdata/real", file.Name())
			var commands, output []string
			for _, e := range mustPlay(t, newRun("solo", string(check(os.ReadFile(path))))) {
				switch e.Kind {
				case trace.Exec:
					commands = append(commands, string(respio.AppendCommand(nil, e.Cmd)))
				case trace.Log:
					if e.What != trace.LevelNote {
						output = append(output, e.Detail)
					}
				case trace.Failure:
					t.Errorf("%s at line %d: %s", e.What, e.Line, e.Detail)
				}
			}

			address, recorded := recordCommands(t, realtest.Server(t, real.Settings{}).Addr())
			ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
			defer cancel()
			cmd := exec.CommandContext(ctx, node, path)
			cmd.Env = []string{"REDIS_URL=redis://" + address, "NODE_PATH=" + packages + string(filepath.ListSeparator) + "testdata/node"}
			printed, err := cmd.CombinedOutput()
			if err != nil {
				t.Fatalf("node: %v\n%s", err, printed)
			}
			compare(t, "output", output, strings.Split(strings.TrimSpace(string(printed)), "\n"))
			compare(t, "command", foldNames(commands), foldNames(slices.DeleteFunc(recorded(), handshake.MatchString)))
		})
	}
}

var (
	handshake   = regexp.MustCompile(`(?i)^\*\d+\r\n\$\d+\r\n(client|info|hello|quit)\r\n`)
	commandName = regexp.MustCompile(`^\*\d+\r\n\$\d+\r\n\w+`)
	randomValue = regexp.MustCompile(`\b[0-9a-f]{32}\b|\b[0-9a-f-]{36}\b`)
)

// foldNames lowers the case of command names, which Redis ignores.
func foldNames(commands []string) []string {
	for i, command := range commands {
		commands[i] = commandName.ReplaceAllStringFunc(command, strings.ToLower)
	}
	return commands
}

func compare(t *testing.T, what string, simulated, actual []string) {
	t.Helper()
	if len(simulated) != len(actual) {
		t.Errorf("%s count: %d simulated, %d real", what, len(simulated), len(actual))
	}
	for i := range min(len(simulated), len(actual)) {
		if randomValue.ReplaceAllString(simulated[i], "") != randomValue.ReplaceAllString(actual[i], "") {
			t.Errorf("%s %d:\nsimulated %q\nreal      %q", what, i+1, simulated[i], actual[i])
		}
	}
}

// recordCommands starts a proxy to a server. recorded returns the commands that passed through it.
func recordCommands(t *testing.T, server string) (address string, recorded func() []string) {
	listener := check(net.Listen("tcp", "127.0.0.1:0"))
	t.Cleanup(func() { listener.Close() })
	var mu sync.Mutex
	var commands []string
	relay := func(client net.Conn) {
		defer client.Close()
		upstream := check(net.Dial("tcp", server))
		defer upstream.Close()
		go func() {
			io.Copy(client, upstream)
			client.Close()
		}()
		for in := bufio.NewReader(client); ; {
			command, err := respio.AppendReply(nil, in)
			if err != nil {
				return
			}
			mu.Lock()
			commands = append(commands, string(command))
			mu.Unlock()
			upstream.Write(command)
		}
	}
	go func() {
		for client, err := listener.Accept(); err == nil; client, err = listener.Accept() {
			go relay(client)
		}
	}()
	return fmt.Sprint(listener.Addr()), func() []string {
		mu.Lock()
		defer mu.Unlock()
		return slices.Clone(commands)
	}
}
