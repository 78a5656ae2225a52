package demo

import (
	"net"
	"path/filepath"
	"slices"
	"strconv"
	"sync/atomic"
	"time"

	"lockstep/internal/analysis/observation"
	"lockstep/server/internal/livepage"
	"lockstep/server/internal/livepage/redislog"
	"lockstep/server/real"
	"lockstep/sim/trace"
)

// resumeTimeout is how long a server may take to answer after SIGCONT.
const resumeTimeout = 2 * time.Second

// labServer is a node or sentinel. It keeps its address across restarts.
type labServer struct {
	id, addr string
	conn     atomic.Pointer[conn]         // replaced only under Lab.operating
	process  atomic.Pointer[real.Process] // the same
	restart  func(real.Settings) (*real.Process, error)
	disk     *disk
	monitor  monitor

	foreign  atomic.Bool             // a process that the lab did not start answers on the port
	blocked  atomic.Bool             // it is silent for another reason than SIGSTOP
	quoteKey atomic.Bool             // log the next reading of the key, even if nothing has changed
	latest   atomic.Pointer[reading] // the last one that succeeded

	// Lab.operating guards the fields below.
	confirmed                   reading // the last one whose key is in the trace
	settled                     bool    // the trace has all of the last reading
	summary                     string  // of the last probe
	failing, detached, unlinked condition
}

// reconnect replaces the server's client, which stops dialing for a while after failures.
func (s *labServer) reconnect() { s.conn.Swap(dial(s.addr)).Close() }

// accepts reports whether anything listens on the server's port.
func (s *labServer) accepts() bool {
	c, err := net.DialTimeout("tcp", s.addr, readTimeout)
	if err == nil {
		c.Close()
	}
	return err == nil
}

func (s *labServer) pid() string { return strconv.Itoa(s.process.Load().PID()) }

func (l *Lab) addServer(id string, p *real.Process, d *disk, restart func(real.Settings) (*real.Process, error)) {
	s := &labServer{id: id, addr: p.Addr(), disk: d, restart: restart}
	s.conn.Store(dial(s.addr))
	s.process.Store(p)
	l.servers = append(l.servers, s)
}

// server returns the server with an ID, or nil.
func (l *Lab) server(id string) *labServer {
	if i := slices.IndexFunc(l.servers, func(s *labServer) bool { return s.id == id }); i >= 0 {
		return l.servers[i]
	}
	return nil
}

// serverAt returns the ID of the server that an address leads to, or "".
func (l *Lab) serverAt(host string, port int) string {
	if host != "localhost" && !net.ParseIP(host).IsLoopback() {
		return ""
	}
	for _, s := range l.servers {
		if s.process.Load().Port() == port {
			return s.id
		}
	}
	if l.pair != nil && l.pair.deployment.relay.Port() == port {
		return firstPrimary
	}
	return ""
}

// operate applies a verb to a process and records the event.
func (l *Lab) operate(s *labServer, verb string) (err error) {
	e, p := trace.Event{Kind: trace.Fault, Who: s.id}, s.process.Load()
	var sent string
	var arguments []string
	switch verb {
	case verbBlock, verbUnblock:
		l.pair.restored.Store(verb == verbUnblock)
		l.pair.block(verb == verbBlock, "")
		return nil
	case verbFailOver:
		return l.pair.failOver(s)
	case verbKill:
		p.Kill()
		sent, e.What, e.Data = "SIGKILL", trace.WhatCrash, s.disk.data()
	case verbPause:
		sent, e.What, err = "SIGSTOP", trace.WhatPause, p.Pause()
	case verbResume:
		sent, e.Kind, e.What, err = "SIGCONT", trace.Heal, trace.WhatPause, p.Resume()
		if err == nil && isTimeout(l.read(s, resumeTimeout).err) {
			s.blocked.Store(true)
			l.noteProcess(s, sent, "→", "pid", s.pid())
			return nil
		}
	case verbRestart:
		program, _ := real.Program() // the restart reports the same error
		sent, e.Kind, e.What, e.Data = filepath.Base(program), trace.Heal, trace.WhatRestart, s.disk.data()
		arguments = s.disk.arguments()
		if s.accepts() {
			return livepage.ErrUnavailable // another process has the port, which the next reading records
		}
		p, err = s.restart(real.Settings{Port: p.Port()})
	}
	if err != nil {
		return err
	}
	s.process.Store(p)
	if verb == verbRestart && e.Data != trace.DataLose {
		s.reconnect()
		l.recordRestart(s, e, new(l.read(s, resumeTimeout)))
	} else {
		l.recordFault(e)
	}
	l.noteProcess(s, slices.Concat([]string{sent}, arguments, []string{"→", "pid", s.pid()})...)
	return nil
}

// recordRestart records the restart of a node that had data on disk. Only its first reading shows
// what it has loaded, and the trace needs that before the node can grant a lock.
func (l *Lab) recordRestart(s *labServer, e trace.Event, r *reading) {
	loaded := r.err == nil && !r.isReplica() // a replica may have synced already
	n := l.node(s.id)
	if known := n.Key(l.key); loaded && !r.sameValue(known) {
		l.session.Emit(trace.Event{Kind: trace.Exec, Node: n.ID, Who: l.authorOf(s.id, known, r.key), Cmd: r.command, Reply: r.reply, Keys: []trace.Key{r.key}})
	}
	l.recordFault(e)
	if loaded && r.key.PTTL != trace.Gone {
		l.session.Emit(observation.Loaded.Event(s.id, ""))
	}
	s.quoteKey.Store(true)
}

// recordFault records that a server has stopped or is back. The caller holds l.operating.
func (l *Lab) recordFault(e trace.Event) {
	s := l.server(e.Who)
	s.blocked.Store(false)
	s.failing, s.detached, s.unlinked = condition{}, condition{}, condition{}
	if e.What == trace.WhatCrash {
		s.foreign.Store(false)
		s.reconnect()
	}
	l.session.Emit(e)
	switch {
	case l.pair == nil:
	case e.Kind == trace.Heal && l.node(s.id).Role == trace.RoleSentinel:
		l.pair.configure(s.id)
	case e.Who != firstPrimary:
	case e.What == trace.WhatCrash:
		l.pair.removeRelay()
	case e.Kind == trace.Heal && l.pair.direct.Load():
		l.pair.block(false, trace.Operator)
	}
}

func (l *Lab) noteProcess(s *labServer, words ...string) {
	l.feed.Note(redislog.Entry{Kind: redislog.Process, Servers: []string{s.id}, Words: words})
}
