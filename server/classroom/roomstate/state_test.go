package roomstate

import (
	"encoding/json"
	"errors"
	"reflect"
	"strings"
	"testing"
	"time"

	"lockstep/server/classroom/room"
	"lockstep/server/classroom/roomlog"
	"lockstep/sim/run"
	"lockstep/sim/testing/golden"
)

var epoch = time.Unix(1_800_000_000, 0).UTC()

func newState(t *testing.T) *State {
	link := (&run.Run{Scenario: "failover", Seed: 1}).Link()
	r, err := room.New(room.State{Code: "K7M4QX", Scenes: []room.Scene{{Slug: "failover", Run: link}}}, epoch)
	if err != nil {
		t.Fatal(err)
	}
	return New(r)
}

func encode(t *testing.T, v any) string {
	data, err := json.Marshal(v)
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

// apply applies batches, given as JSON, some seconds after the epoch.
func apply(t *testing.T, s *State, second int, batches string) (refusals error) {
	t.Helper()
	const limits = `{"members":9,"perPerson":2,"idle":60000000000,"session":8000000000}`
	update := roomlog.Entry{
		Time: epoch.Add(time.Duration(second) * time.Second).UnixMicro(),
		Data: `{"limits":` + limits + `,"batches":[` + batches + `]}`,
	}
	if err := s.Apply(update, func(r Result) { refusals = errors.Join(refusals, r.Err) }); err != nil {
		t.Fatal(err)
	}
	return refusals
}

var joinViewer = `{"join":{"name":"` + strings.Repeat("A", 43) + `="}}`

// history gives every field of the state a value.
var history = []struct {
	second  int
	batches string
}{
	{1, `{"session":"a","seq":1,"ops":[{"join":{"presenter":true}},` + joinViewer + `]}`},
	{2, `{"session":"b","seq":1,"ops":[` + joinViewer + `]}`},
	{3, `{"session":"a","seq":2,"ops":[{"conn":1,"command":{"do":"scene"}},{"conn":1,"command":{"do":"poll-open","ask":"Who?","options":["A","B"],"right":0}}]}`},
	{4, `{"session":"a","seq":3,"ops":[{"conn":1,"command":{"do":"head","head":{"at":5,"playing":true,"speed":100}}}]}`},
	{5, `{"session":"b","seq":2,"ops":[{"conn":3,"command":{"do":"vote","poll":"q1","round":1,"choice":1}}]}`},
	{4, `{"session":"b","seq":3,"ops":[{"conn":3,"command":{"do":"lost","on":true}},{"conn":3,"command":{"do":"wheel-ask","on":true}}]}`},
	{20, `{"session":"b"}`},
	{40, `{"session":"b"}`},
}

func TestSnapshotIsComplete(t *testing.T) {
	s := newState(t)
	for i, update := range history {
		restored, err := Decode(encode(t, s))
		if err != nil {
			t.Fatal(err)
		}
		for _, state := range []*State{s, restored} {
			if err := apply(t, state, update.second, update.batches); err != nil {
				t.Fatal(err)
			}
		}
		if !reflect.DeepEqual(restored.Room, s.Room) || encode(t, restored) != encode(t, s) {
			t.Fatalf("after update %d:\n got %+v\nwant %+v", i, restored.Room, s.Room)
		}
	}
}

// Servers of two releases share rooms during an upgrade. If this output changes, raise
// the format number in package roomlog and keep reading the old format.
func TestFormat(t *testing.T) {
	s := newState(t)
	for _, update := range history {
		apply(t, s, update.second, update.batches)
	}
	golden.CompareReleased(t, "testdata/format1.json", encode(t, s)+"\n")
}

func TestTimersSurviveAClockThatStepsBack(t *testing.T) {
	s := newState(t)
	apply(t, s, 1, history[0].batches)
	for _, step := range []struct{ second, conns int }{{-3600, 2}, {-3592, 2}, {-3591, 0}} {
		if apply(t, s, step.second, ""); len(s.Conns) != step.conns {
			t.Errorf("at %d s: %d connections, want %d", step.second, len(s.Conns), step.conns)
		}
	}
}

func TestMalformedOperationAffectsNoOther(t *testing.T) {
	s := newState(t)
	err := apply(t, s, 1, `{"session":"a","seq":1,"ops":[{"join":{"name":"AA=="}},`+joinViewer+`]}`)
	if !errors.Is(err, ErrPanic) || len(s.Conns) != 1 {
		t.Errorf("error %v, %d connections", err, len(s.Conns))
	}
}
