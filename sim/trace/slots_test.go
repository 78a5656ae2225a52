package trace_test

import (
	"slices"
	"testing"

	"lockstep/sim/trace"
)

func TestSlot(t *testing.T) {
	for key, want := range map[string]int{
		"fence:lock:invoice-42": 1759, "fence:lock:{invoice-42}": 13003,
		"lock:invoice-42": 15500, "fence:invoice-42": 5189, "lock:{invoice-42}": 13003, "fence:{invoice-42}": 13003,
	} {
		if got := trace.Slot(key); got != want {
			t.Errorf("Slot(%q) = %d, want %d", key, got, want)
		}
	}
}

func TestShardsSplitSlotsAsRedisCLI(t *testing.T) {
	for shards, want := range map[trace.Shards][]int{3: {5460, 10922, 16383}, 5: {3276, 6553, 9829, 13106, 16383}} {
		var got []int
		for shard := range int(shards) {
			first, last := shards.Range(shard)
			if got = append(got, last); shards.OfSlot(first) != shard || shards.OfSlot(last) != shard {
				t.Errorf("%d shards: slots %d and %d are not in shard %d", shards, first, last, shard)
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("%d shards end at %v, want %v", shards, got, want)
		}
	}
}
