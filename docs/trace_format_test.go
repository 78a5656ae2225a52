package docs

import (
	"os"
	"regexp"
	"strconv"
	"testing"

	"lockstep/sim/trace"
)

func TestKindBytesMatchTheCode(t *testing.T) {
	page, err := os.ReadFile("trace-format.md")
	if err != nil {
		t.Fatal(err)
	}
	documented := make(map[string]string)
	for _, row := range regexp.MustCompile("(?m)^\\| (\\d+) \\| `([a-z-]+)` \\|").FindAllSubmatch(page, -1) {
		documented[string(row[2])] = string(row[1])
	}
	for kind := trace.Start; kind.Valid(); kind++ {
		if got, want := documented[kind.String()], strconv.Itoa(int(kind)); got != want {
			t.Errorf("%s has byte %q in the table, want %s", kind, got, want)
		}
		delete(documented, kind.String())
	}
	if len(documented) > 0 {
		t.Errorf("the table has kinds that do not exist: %v", documented)
	}
}
