package roomstate

import (
	"encoding/json"
	"testing"
	"time"

	"lockstep/server/internal/classroom/roomlog"
	"lockstep/server/room"
	"lockstep/sim/run"
)

// During an upgrade, a newer server must agree with an owner that knows no slides.
func TestSlidesNeedAnOwnerThatKnowsThem(t *testing.T) {
	scene := room.Scene{Slug: "failover", Run: (&run.Run{Scenario: "failover"}).Link()}
	for lectures, want := range map[bool]int{false: 0, true: 1} {
		r, err := room.New(room.State{Scenes: []room.Scene{scene, scene}}, time.Time{})
		if err != nil {
			t.Fatal(err)
		}
		batch := Batch{Session: "a", Seq: 1, Ops: []Op{{Server: true, Command: &Command{Do: "slide", Index: 1}}}}
		data, err := json.Marshal(Update{Lectures: lectures, Batches: []Batch{batch}})
		if err != nil {
			t.Fatal(err)
		}
		if err := New(r).Apply(roomlog.Entry{Data: string(data)}, func(Result) {}); err != nil || r.Scene() != want {
			t.Errorf("with Lectures %t, the room shows scene %d, want %d (%v)", lectures, r.Scene(), want, err)
		}
	}
}

func TestOutlinesNeedAnOwnerThatKnowsThem(t *testing.T) {
	for _, known := range []bool{false, true} {
		r, err := room.New(room.State{Scenes: []room.Scene{{Slug: "failover", Run: (&run.Run{Scenario: "failover"}).Link()}}}, time.Time{})
		if err != nil {
			t.Fatal(err)
		}
		batch := Batch{Session: "a", Seq: 1, Ops: []Op{{Server: true, Command: &Command{Do: "choose", Chosen: map[string]bool{"+1": false}}}}}
		data, err := json.Marshal(Update{Lectures: true, Outlines: known, Batches: []Batch{batch}})
		if err != nil {
			t.Fatal(err)
		}
		err = New(r).Apply(roomlog.Entry{Data: string(data)}, func(Result) {})
		if got := r.State(time.Time{}).Outlines; err != nil || (got != nil) != known {
			t.Errorf("with Outlines %t, the room has %v (%v)", known, got, err)
		}
	}
}
