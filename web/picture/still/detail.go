package still

import (
	"errors"
	"strconv"
)

// Detail is how much a picture shows. The zero value is the same as DetailFull.
type Detail string

// The levels of detail, from least to most.
const (
	DetailMutex  Detail = "mutex"  // each node is drawn as a mutex inside its client
	DetailBasic  Detail = "basic"  // keys and their owners, with messages in plain words
	DetailKeys   Detail = "keys"   // adds Redis commands and TTLs
	DetailTiming Detail = "timing" // adds the validity that each client computed
	DetailFull   Detail = "full"   // adds every message, and a table of keys, TTLs and clocks
)

// A run with traffic has two pictures instead of levels. These select one of them; any other
// Detail leaves the choice to the run.
const (
	DetailRace Detail = Race // lanes: who did what, and when
	DetailLoad Detail = Load // a pile: how many, and when
)

// ParseDetail returns the level with the given name.
func ParseDetail(name string) (Detail, error) {
	if d := Detail(name); d.Simple() && !d.Traffic() || d == DetailFull {
		return d, nil
	}
	return "", errors.New("unknown level of detail " + strconv.Quote(name) + "; use mutex, basic, keys, timing, steps or full")
}

// Simple reports whether d selects a simplified picture instead of the full view.
func (d Detail) Simple() bool {
	switch d {
	case DetailMutex, DetailBasic, DetailKeys, DetailTiming, DetailSteps:
		return true
	}
	return d.Traffic()
}

// Traffic reports whether d selects one of the pictures of a run with traffic.
func (d Detail) Traffic() bool { return d == DetailRace || d == DetailLoad }
