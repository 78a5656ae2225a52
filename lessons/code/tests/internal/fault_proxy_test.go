//go:build samples && unix

package code_test

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"net"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

// A proxy stands between a sample and a real server. It records commands and injects faults.
type proxy struct {
	listener    net.Listener
	network     string
	commands    func(request string) []string
	frozen      sync.RWMutex // nothing passes while it is locked
	subscribing sync.RWMutex // no SUBSCRIBE passes while it is locked

	mu       sync.Mutex
	target   string
	conns    []net.Conn
	requests string   // everything that was sent since forget
	seen     []string // the last command of each request
	trap     *trap
	era      *era // of the connections that it accepts now
}

// An era is shared by the connections between two failovers.
type era struct{ over, silent atomic.Bool }

// A trap lets the server run a command once, and then delays or loses the reply.
type trap struct {
	command string
	delay   time.Duration // 0 closes the connection instead
	linger  time.Duration // how long the connection drops requests before it closes
	sprung  *atomic.Bool
}

func startProxy(t *testing.T, network, target string, commands func(string) []string) *proxy {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	p := &proxy{listener: listener, network: network, target: target, commands: commands, era: &era{}}
	// An open connection keeps the port from being reused while the proxy refuses others.
	placeholder, err := net.Dial("tcp", p.addr())
	must(t, err)
	accepted, err := listener.Accept()
	must(t, err)
	t.Cleanup(func() {
		p.refuse()
		placeholder.Close()
		accepted.Close()
	})
	go p.accept(listener)
	return p
}

func (p *proxy) accept(listener net.Listener) {
	for {
		client, err := listener.Accept()
		if err != nil {
			return
		}
		go p.serve(client)
	}
}

// refuse closes every connection, and refuses new ones until reopen.
func (p *proxy) refuse() {
	p.listener.Close()
	p.disconnect()
}

func (p *proxy) reopen(t *testing.T) {
	// A child process shares the old socket between its fork and its exec.
	for deadline := time.Now().Add(processTimeout); ; time.Sleep(10 * time.Millisecond) {
		if listener, err := net.Listen("tcp", p.addr()); err == nil {
			p.listener = listener
			go p.accept(listener)
			return
		} else if time.Now().After(deadline) {
			t.Fatal(err)
		}
	}
}

// connected reports whether a client has connected since the last disconnect.
func (p *proxy) connected() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.conns != nil
}

func (p *proxy) addr() string { return p.listener.Addr().String() }
func (p *proxy) port() string { return fmt.Sprint(p.listener.Addr().(*net.TCPAddr).Port) }

func (p *proxy) serve(client net.Conn) {
	p.mu.Lock()
	era := p.era
	server, err := net.Dial(p.network, p.target)
	if err == nil {
		p.conns = append(p.conns, client, server)
	}
	p.mu.Unlock()
	if err != nil {
		client.Close()
		return
	}
	var sprung atomic.Pointer[trap]
	go p.forward(client, server, era, func(string) bool {
		trap := sprung.Swap(nil)
		if trap != nil {
			time.Sleep(cmp.Or(trap.delay, trap.linger))
		}
		return trap == nil || trap.delay > 0
	})
	var lingering time.Duration
	p.forward(server, client, era, func(request string) bool {
		if lingering > 0 {
			time.Sleep(lingering)
			return false
		}
		if slices.Contains(redisCommands(request), "SUBSCRIBE") {
			p.subscribing.RLock()
			defer p.subscribing.RUnlock()
		}
		if era.over.Load() {
			return true
		}
		if trap := p.record(request); trap != nil {
			sprung.Store(trap)
			lingering = trap.linger
		}
		return true
	})
}

func (p *proxy) forward(to, from net.Conn, era *era, allow func(string) bool) {
	defer to.Close()
	for buf := make([]byte, 16<<10); ; {
		n, err := from.Read(buf)
		p.frozen.RLock()
		pass := err == nil
		p.frozen.RUnlock()
		if pass && era.silent.Load() {
			continue
		}
		if !pass || !allow(string(buf[:n])) {
			return
		}
		if _, err := to.Write(buf[:n]); err != nil {
			return
		}
	}
}

// record notes a request, and returns the trap that it springs, if any.
func (p *proxy) record(request string) (sprung *trap) {
	p.mu.Lock()
	defer p.mu.Unlock()
	commands := p.commands(request)
	if len(commands) == 0 {
		return nil
	}
	p.requests += request
	if last := commands[len(commands)-1]; !slices.Contains(p.seen, last) {
		p.seen = append(p.seen, last)
	}
	if p.trap != nil && slices.Contains(commands, p.trap.command) {
		sprung, p.trap = p.trap, nil
		sprung.sprung.Store(true)
	}
	return sprung
}

// forget returns and clears the record.
func (p *proxy) forget() (seen []string, requests string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	seen, requests, p.seen, p.requests = p.seen, p.requests, nil, ""
	return seen, requests
}

func (p *proxy) setTrap(t *trap) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.trap = t
}

func (p *proxy) redirect(target string) {
	p.mu.Lock()
	p.target = target
	p.mu.Unlock()
	p.disconnect()
}

// failOver sends new connections to target, and records only those. The old ones stay open, and
// carry nothing more if silent is set.
func (p *proxy) failOver(target string, silent bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.era.over.Store(true)
	p.era.silent.Store(silent)
	p.target, p.era = target, &era{}
}

func (p *proxy) disconnect() {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, conn := range p.conns {
		conn.Close()
	}
	p.conns = nil
}

var (
	redisCommand = regexp.MustCompile(`\*\d+\r\n\$\d+\r\n(\w+)\r\n(?:\$\d+\r\n([^\r]*))?`)
	sqlCommand   = regexp.MustCompile(`(?i)(?:begin|select|insert|update|commit|set local)\b[ \w]{0,24}`)
	handshake    = strings.Fields("HELLO CLIENT AUTH SELECT PING CLUSTER COMMAND QUIT")
)

// redisCommands names the commands in a request, and tells scripts apart by a checksum.
func redisCommands(request string) (names []string) {
	for _, match := range redisCommand.FindAllStringSubmatch(request, -1) {
		name := strings.ToUpper(match[1])
		if strings.HasPrefix(name, "EVAL") {
			name += fmt.Sprintf(" %08x", crc32.ChecksumIEEE([]byte(match[2])))
		}
		if !slices.Contains(handshake, name) {
			names = append(names, name)
		}
	}
	return names
}

// sqlCommands returns the start of each query in a request. JDBC sends BEGIN and the next query
// without waiting in between, so they may or may not arrive together.
func sqlCommands(request string) (names []string) {
	for query := range strings.SplitSeq(request, "\x00") {
		names = append(names, sqlCommand.FindAllString(query, 1)...)
	}
	return names
}
