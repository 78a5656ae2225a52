package demo

import (
	"path/filepath"
	"slices"
	"strconv"
	"sync/atomic"

	"lockstep/server/internal/livepage/redislog"
	"lockstep/server/real"
	"lockstep/sim/trace"
)

// labServer is a node or sentinel. It keeps its address across restarts.
type labServer struct {
	id, addr string
	conn     *conn
	process  atomic.Pointer[real.Process] // replaced only under Lab.operating
	restart  func(real.Settings) (*real.Process, error)

	quoteKey      atomic.Bool // log the next reading of the key, even if nothing has changed
	roleConfirmed trace.Time  // when a reading last agreed with the trace; guarded by Lab.operating
}

func (s *labServer) pid() string { return strconv.Itoa(s.process.Load().PID()) }

func (l *Lab) addServer(id string, p *real.Process, restart func(real.Settings) (*real.Process, error)) {
	s := &labServer{id: id, addr: p.Addr(), conn: dial(p.Addr()), restart: restart}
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

// serverAt returns the ID of the server that a port leads to, or "".
func (l *Lab) serverAt(port int) string {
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
	switch verb {
	case verbBlock, verbUnblock:
		l.pair.block(verb == verbBlock)
		return nil
	case verbKill:
		p.Kill()
		sent, e.What, e.Data = "SIGKILL", trace.WhatCrash, trace.DataLose
	case verbPause:
		sent, e.What, err = "SIGSTOP", trace.WhatPause, p.Pause()
	case verbResume:
		sent, e.Kind, e.What, err = "SIGCONT", trace.Heal, trace.WhatPause, p.Resume()
	case verbRestart:
		program, _ := real.Program() // the restart reports the same error
		sent, e.Kind, e.What, e.Data = filepath.Base(program), trace.Heal, trace.WhatRestart, trace.DataLose
		p, err = s.restart(real.Settings{Port: p.Port()})
	}
	if err != nil {
		return err
	}
	s.process.Store(p)
	l.recordFault(e)
	l.noteProcess(s, sent, "→", "pid", s.pid())
	return nil
}

// recordFault records that a server has stopped or is back. The caller holds l.operating.
func (l *Lab) recordFault(e trace.Event) {
	l.session.Emit(e)
	switch {
	case l.pair == nil || e.Who != firstPrimary:
	case e.What == trace.WhatCrash:
		l.pair.removeRelay()
	case e.Kind == trace.Heal && l.pair.direct.Load():
		l.pair.block(false)
	}
}

func (l *Lab) noteProcess(s *labServer, words ...string) {
	l.feed.Note(redislog.Entry{Kind: redislog.Process, Servers: []string{s.id}, Words: words})
}
