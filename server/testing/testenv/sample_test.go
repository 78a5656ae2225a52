package testenv

import (
	"testing"
)

func TestOnlyTheSwitchTakesASample(t *testing.T) {
	for value, want := range map[string]string{"": "abcdefghij", "1": "aeij"} {
		t.Setenv("TEST_SAMPLE", value)
		if got, size := string(Sample([]byte("abcdefghij"), 3)), SampleSize(10, 3); got != want || size != len(want) {
			t.Errorf("TEST_SAMPLE=%q: got %s and the size %d, want %s", value, got, size, want)
		}
		table, got := NewTable(t, Others, "a").Sampled(3), "a"
		for _, name := range "abcdefghij" {
			if table.Has(string(name)) {
				got += string(name)
			}
		}
		if got != want {
			t.Errorf("TEST_SAMPLE=%q: the table ran %s, want %s", value, got, want)
		}
	}
}
