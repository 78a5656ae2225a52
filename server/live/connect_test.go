package live

import (
	"bufio"
	"io"
	"net"
	"strings"
	"testing"

	"lockstep/sim/lock"
	"lockstep/sim/trace"
)

// serveLines starts a server that sends reply for every line it reads, and returns its
// address. An empty reply sends nothing, and "bye" closes the connection.
func serveLines(t *testing.T, reply string) string {
	t.Helper()
	return listen(t, func(conn net.Conn) {
		in := bufio.NewReader(conn)
		for {
			if _, err := in.ReadString('\n'); err != nil {
				return
			}
			switch reply {
			case "":
			case "bye":
				conn.Close()
			default:
				io.WriteString(conn, reply)
			}
		}
	})
}

func openError(t *testing.T, c Config) string {
	t.Helper()
	c.Resource, c.Clients = stock, []Client{{"A", options(trace.LockRedlock), job(0)}}
	if len(c.Redis) == 1 || len(c.Sentinels) > 0 {
		c.Clients[0].Lock = options(trace.LockToken)
	}
	if c.Patience == 0 {
		c.Patience = testTimeout
	}
	s, err := Open(t.Context(), c)
	if err == nil {
		s.Close()
		t.Fatal("no error")
	}
	wantNoGoroutines(t)
	return err.Error()
}

func TestNoConsensusService(t *testing.T) {
	for _, o := range []lock.Options{lock.Defaults(trace.LockConsensus), lock.Defaults(trace.LockFencing)} {
		_, err := Open(t.Context(), Config{Redis: []string{serveLines(t, "bye")}, Resource: stock, Clients: []Client{{"A", o, job(0)}}})
		if err == nil || !strings.Contains(err.Error(), "no consensus service") {
			t.Errorf("%s: Open returned %v", o.Kind, err)
		}
	}
}

// A sentinel reply that is not a valid address reaches lock code as an error.
func TestTranslateAddress(t *testing.T) {
	s := &Session{ctx: t.Context()}
	sentinel := s.newNode("s1", trace.RoleSentinel, "", "")
	for _, c := range []struct{ name, wire, want string }{
		{"an address", "*2\r\n$9\r\n127.0.0.1\r\n$4\r\n6379\r\n", `"n1"`},
		{"no such primary", "*-1\r\n", "(nil)"},
		{"an error", "-ERR no\r\n", "(error) ERR no"},
		{"a status", "+HELLO\r\n", "(error) ERR [] is not a host and port"},
		{"a name", "$2\r\nn1\r\n", "(error) ERR [] is not a host and port"},
		{"a number", ":7\r\n", "(error) ERR [] is not a host and port"},
		{"three parts", "*3\r\n$1\r\na\r\n$1\r\nb\r\n$1\r\nc\r\n", `(error) ERR ["a" "b" "c"] is not a host and port`},
		{"no port", "*2\r\n$1\r\na\r\n$1\r\n0\r\n", `(error) ERR ["a" "0"] is not a host and port`},
		{"invalid port", "*2\r\n$1\r\na\r\n$3\r\n\x1bc0\r\n", `(error) ERR ["a" "\x1bc0"] is not a host and port`},
		{"no host", "*2\r\n$0\r\n\r\n$1\r\n1\r\n", `(error) ERR ["" "1"] is not a host and port`},
		{"nested arrays", "*2\r\n*0\r\n$1\r\n1\r\n", `(error) ERR ["1"] is not a host and port`},
		{"malformed reply", "what\r\n", "(error) ERR malformed reply: what  "},
	} {
		if got := sentinel.formatReply([]byte(c.wire)); got != c.want {
			t.Errorf("%s: %s, want %s", c.name, got, c.want)
		}
	}
}
