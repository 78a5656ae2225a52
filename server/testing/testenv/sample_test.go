package testenv

import (
	"testing"
)

func TestOnlyARunWithABaseTakesASample(t *testing.T) {
	for base, want := range map[string]string{"": "abcdefghij", "HEAD": "aeij"} {
		t.Setenv("TEST_BASE", base)
		if got, size := string(Sample([]byte("abcdefghij"), 3)), SampleSize(10, 3); got != want || size != len(want) {
			t.Errorf("since %q: got %s and the size %d, want %s", base, got, size, want)
		}
		table, got := NewTable(t, Others, "a").Sampled(3), "a"
		for _, name := range "abcdefghij" {
			if table.Has(string(name)) {
				got += string(name)
			}
		}
		if got != want {
			t.Errorf("since %q: the table ran %s, want %s", base, got, want)
		}
	}
}
