package processcheck

import (
	"errors"
	"io"
	"net"
	"os"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"time"

	"lockstep/server/internal/sandbox/cluster"
	"lockstep/sim/trace"
)

const (
	// minGrace and maxGrace bound how long a probe waits for something that a process need not do.
	minGrace = 250 * time.Millisecond
	maxGrace = 10 * time.Second

	// acceptDelay is the wait after a failure to accept, which usually means too many open files.
	acceptDelay = 50 * time.Millisecond
)

// A process is one client. It has ports of its own, which identify its connections. The session's
// lock guards it.
type process struct {
	name    string
	id      int
	group   *group // nil if it could not be started
	output  tail
	closers map[io.Closer]bool // its listeners, sockets and pipe

	started time.Time
	startup time.Duration // the time until its first connection
	conns   []*conn       // those that it has not closed
	sent    []*request    // those that were forwarded
	steps   []*request    // those of them that take effect

	usesOthers bool // it has connected to a node other than the first

	stopsAt func(*request) bool // the first request to keep back, with those after it
	stopped []*request
	frozen  bool
	muted   bool // replies no longer reach it

	work    *net.TCPConn // its request for the work
	entered time.Time
	left    bool
	failed  bool // its work was made to fail
	fence   int64

	gone   bool // it has exited, along with every child that shares its output
	exited bool // it is gone, and all that it sent has been read
	status error
}

func (p *process) hasEntered() bool { return !p.entered.IsZero() }

func (p *process) isWorking() bool { return p.hasEntered() && !p.left }

func (p *process) hasExited() bool { return p.exited }

// decided reports whether the process has entered or never will.
func (p *process) decided() bool { return p.hasEntered() || p.exited }

func (p *process) phase() phase {
	switch {
	case p.left:
		return releasing
	case p.hasEntered():
		return working
	}
	return acquiring
}

// blocked reports whether the process waits for a blocking command.
func (p *process) blocked() bool {
	return slices.ContainsFunc(p.conns, func(n *conn) bool { return n.pending > 0 })
}

// grace returns how long to wait for something that the process need not do. It grows with the time
// that the process took to start, which reflects both its runtime and the machine's load.
func (p *process) grace() time.Duration { return min(minGrace+p.startup, maxGrace) }

// starting lets one process start at a time. Starting one blocks a thread of the Go scheduler until the
// child has been scheduled, so on a busy machine, a few at once would hold up every reply.
var starting sync.Mutex

// start starts a client. If that fails, it ends the check and returns a process that has exited.
func (s *session) start(name string) *process {
	s.lock.Unlock()
	starting.Lock()
	defer starting.Unlock()
	s.lock.Lock()
	s.sync()
	p := &process{name: name, id: len(s.processes) + 1, closers: map[io.Closer]bool{}, started: time.Now()}
	s.processes = append(s.processes, p)
	s.cluster.Launch(p.id, name)
	err := s.ctx.Err()
	if err == nil {
		err = s.launch(p)
	}
	if err != nil {
		p.exited = true
		s.cancel(&RunError{Reason: say("run.start", "error", err.Error())})
	}
	return p
}

func (s *session) launch(p *process) error {
	var urls []string
	for _, node := range s.offered {
		addr, err := s.listen(p, func(tcp *net.TCPConn) { s.serveRedis(p, node, tcp) })
		if err != nil {
			return err
		}
		urls = append(urls, "redis://"+addr)
	}
	work, err := s.listen(p, func(tcp *net.TCPConn) { s.serveWork(p, tcp) })
	if err != nil {
		return err
	}
	output, input, err := os.Pipe()
	if err != nil {
		return err
	}
	defer input.Close()
	p.closers[output] = true
	cmd := exec.Command(s.options.Command[0], s.options.Command[1:]...)
	cmd.Dir, cmd.Stdout, cmd.Stderr = s.options.Dir, input, input
	cmd.Env = environment(append(cmd.Environ(), s.options.Env...), urls, "http://"+work+workPath)
	if p.group, err = startGroup(cmd); err != nil {
		return err
	}
	s.workers.Go(func() {
		drained := make(chan struct{})
		go func() {
			defer close(drained)
			_, _ = io.Copy(&p.output, output) // it ends when the pipe is closed at either end
		}()
		status := p.group.wait()
		<-drained
		s.do(func() {
			p.gone, p.status = true, status
			s.noteExit(p)
		})
	})
	return nil
}

// Variables lists the environment variables that give a process its addresses.
var Variables = [...]string{"REDIS_URL", "REDIS_URLS", "REDIS_HOST", "REDIS_PORT", "LOCKSTEP_WORK_URL"}

// environment adds the addresses of a process to its variables. Later values replace earlier ones.
func environment(env, urls []string, work string) []string {
	direct := cluster.Host // Python and curl would send even a loopback request to a proxy
	for _, pair := range env {
		if name, hosts, _ := strings.Cut(pair, "="); strings.EqualFold(name, "no_proxy") && hosts != "" {
			direct = hosts + "," + cluster.Host
		}
	}
	if strings.HasPrefix(direct, "*,") {
		direct = "*"
	}
	host, port, _ := net.SplitHostPort(strings.TrimPrefix(urls[0], "redis://"))
	for i, value := range [len(Variables)]string{urls[0], strings.Join(urls, ","), host, port, work} {
		env = append(env, Variables[i]+"="+value)
	}
	env = append(env, "PYTHONUNBUFFERED=1") // or its last output would be lost when it is killed
	return append(env, "NO_PROXY="+direct, "no_proxy="+direct)
}

// listen serves a free loopback port until the session ends, and returns its address.
func (s *session) listen(p *process, serve func(*net.TCPConn)) (string, error) {
	listener, err := net.ListenTCP("tcp4", &net.TCPAddr{IP: net.ParseIP(cluster.Host)})
	if err != nil {
		return "", err
	}
	p.closers[listener] = true
	s.workers.Go(func() {
		for {
			switch tcp, err := listener.AcceptTCP(); {
			case errors.Is(err, net.ErrClosed):
				return
			case err != nil:
				time.Sleep(acceptDelay)
			default:
				s.workers.Go(func() { s.accept(p, tcp, serve) })
			}
		}
	})
	return listener.Addr().String(), nil
}

func (s *session) accept(p *process, tcp *net.TCPConn, serve func(*net.TCPConn)) {
	defer tcp.Close()
	open := false
	if s.do(func() { open, p.closers[tcp] = true, true }); open {
		serve(tcp)
		s.do(func() { delete(p.closers, tcp) })
	}
}

// noteExit records the exit of a process once nothing more can come from it.
func (s *session) noteExit(p *process) {
	if !p.gone || len(p.conns) > 0 || p.exited || p.frozen {
		return
	}
	if p.exited = true; p.muted {
		p.left = p.hasEntered()
		s.cluster.Kill(p.id)
	} else {
		s.leave(p, trace.WhyExited)
	}
	s.cluster.Exit(p.id)
}

// crash kills a process. What it has already sent still arrives.
func (p *process) crash() {
	if p.muted = true; p.group != nil {
		p.group.kill()
	}
}

// close kills the process and closes its ports.
func (p *process) close() {
	p.crash()
	for closer := range p.closers {
		closer.Close()
	}
}
