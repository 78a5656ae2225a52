package roomserver

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	"lockstep/server/classroom/room"
)

// fakePushes generates frames whose payload describes them.
type fakePushes struct {
	mu        sync.Mutex
	blocked   map[string]chan struct{} // keyed by link; generation waits until the channel is closed
	failing   map[string]bool
	generated []string
}

// block delays the generation of a run's events until release is called.
func (f *fakePushes) block(link string) (release func()) {
	f.mu.Lock()
	defer f.mu.Unlock()
	ch := make(chan struct{})
	f.blocked = map[string]chan struct{}{link: ch}
	return func() { close(ch) }
}

// fail makes the generation of a run's events fail.
func (f *fakePushes) fail(link string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.failing = map[string]bool{link: true}
}

func (f *fakePushes) Pushed(_ context.Context, link, base string, _ int) ([][]byte, error) {
	return f.generate(link, "events "+link+" after "+base)
}

func (f *fakePushes) PushedVerdict(_ context.Context, link, lang string) ([]byte, error) {
	payloads, err := f.generate("", "verdict "+link+" in "+lang)
	if err != nil {
		return nil, err
	}
	return payloads[0], nil
}

func (f *fakePushes) generate(link, description string) ([][]byte, error) {
	f.mu.Lock()
	gate, failing := f.blocked[link], f.failing[link]
	f.generated = append(f.generated, description)
	f.mu.Unlock()
	if gate != nil {
		<-gate
	}
	if failing {
		return nil, errors.New("it cannot be played")
	}
	return [][]byte{[]byte(description)}, nil
}

// count returns how often a frame was generated.
func (f *fakePushes) count(description string) (n int) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, payloads := range f.generated {
		if payloads == description {
			n++
		}
	}
	return n
}

// fakeStore is an in-memory Store whose commits can be delayed or made to fail.
type fakeStore struct {
	mu      sync.Mutex
	held    bool
	pending []func()
	err     error
	states  map[room.Code][]byte
	people  map[room.Code]map[room.Name]int
	votes   map[room.Code][]room.Vote
	loads   int // calls to Room
}

func newFakeStore() *fakeStore {
	return &fakeStore{states: make(map[room.Code][]byte), people: make(map[room.Code]map[room.Name]int), votes: make(map[room.Code][]room.Vote)}
}

func (s *fakeStore) Load(now time.Time) (live []*room.Room, ended map[room.Code]room.Ending, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	ended = make(map[room.Code]room.Ending)
	for code := range s.states {
		r, err := s.read(code, now)
		if err != nil {
			return nil, nil, err
		}
		if r.HasEnded() {
			ended[code] = room.Ending{At: r.Used(), HasVotes: r.HasVotes()}
		} else {
			live = append(live, r)
		}
	}
	return live, ended, nil
}

func (s *fakeStore) Room(code room.Code, now time.Time, done func(*room.Room, error)) {
	var r *room.Room
	var err error
	s.commit(func() { s.loads++; r, err = s.read(code, now) }, func(failed error) { done(r, cmp.Or(failed, err)) })
}

func (s *fakeStore) read(code room.Code, now time.Time) (*room.Room, error) {
	var state room.State
	if err := json.Unmarshal(s.states[code], &state); err != nil {
		return nil, err
	}
	r := room.Restore(state, now)
	for name, n := range s.people[code] {
		r.RestorePerson(name, n)
	}
	for _, v := range s.votes[code] {
		r.RestoreVote(v)
	}
	return r, nil
}

func (s *fakeStore) commit(write func(), done func(error)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := s.err; err != nil {
		go done(err)
		return
	}
	apply := func() { write(); go done(nil) }
	if s.held {
		s.pending = append(s.pending, apply)
		return
	}
	apply()
}

// hold delays all writes until release.
func (s *fakeStore) hold() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.held = true
}

// release commits the pending writes and stops delaying new ones.
func (s *fakeStore) release() {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, apply := range s.pending {
		apply()
	}
	s.pending, s.held = nil, false
}

func (s *fakeStore) Save(state room.State, done func(error)) {
	text, err := json.Marshal(state)
	if err != nil {
		done(err)
		return
	}
	s.commit(func() {
		s.states[state.Code] = text
	}, done)
}

func (s *fakeStore) Vote(code room.Code, v room.Vote, done func(error)) {
	s.commit(func() {
		s.votes[code] = append(slices.DeleteFunc(s.votes[code], func(old room.Vote) bool {
			old.Choice = v.Choice
			return old == v
		}), v)
	}, done)
}

func (s *fakeStore) Person(code room.Code, name room.Name, n int, done func(error)) {
	s.commit(func() {
		if s.people[code] == nil {
			s.people[code] = make(map[room.Name]int)
		}
		s.people[code][name] = n
	}, done)
}

func (s *fakeStore) Delete(code room.Code, done func(error)) {
	s.commit(func() {
		delete(s.states, code)
		delete(s.people, code)
		delete(s.votes, code)
	}, done)
}

// crash returns a copy with only the committed data, as a server would find it after being
// killed.
func (s *fakeStore) crash() *fakeStore {
	s.mu.Lock()
	defer s.mu.Unlock()
	n := newFakeStore()
	for code, text := range s.states {
		n.states[code] = slices.Clone(text)
	}
	for code, people := range s.people {
		n.people[code] = make(map[room.Name]int)
		maps.Copy(n.people[code], people)
	}
	for code, votes := range s.votes {
		n.votes[code] = slices.Clone(votes)
	}
	return n
}
