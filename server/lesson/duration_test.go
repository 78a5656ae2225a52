package lesson

import "testing"

func TestOnlyExercisesAddExerciseTime(t *testing.T) {
	if got := exerciseMinutes([]Block{{Part: &Quiz{}}, {Part: &Exercise{}}, {Part: &Exercise{}, Folded: true}, {Part: &Challenge{}}}); got != 20 {
		t.Errorf("got %d minutes, want 20", got)
	}
}
