package strictyaml_test

import (
	"strconv"
	"testing"

	"lockstep/sim/strictyaml"
)

func TestSuggestShortensALongList(t *testing.T) {
	var names []string
	for i := range 100 {
		names = append(names, "scenario-"+strconv.Itoa(i))
	}
	for given, want := range map[string]string{
		"scenaro-7": "did you mean scenario-7?",
		"x":         "available: scenario-0, scenario-1, scenario-2, scenario-3, scenario-4 and 95 more",
	} {
		if got := strictyaml.Suggest(given, names); got != want {
			t.Errorf("%s: got %q, want %q", given, got, want)
		}
	}
}
