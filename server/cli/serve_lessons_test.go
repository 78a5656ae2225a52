package cli

import (
	"path/filepath"
	"testing"
)

func TestServeReadsTheLessonsThatAFlagOrAVariableNames(t *testing.T) {
	course := t.TempDir()
	saveFile(t, course, "notes.en.md", "# Our own notes\n")
	folder := filepath.Join(course, "lessons")

	t.Run("flag", func(t *testing.T) {
		wantContains(t, serve(t, "--lessons", folder).Get(t, "en/lesson/notes"), "Our own notes")
	})
	t.Run("variable", func(t *testing.T) {
		t.Setenv("LOCKSTEP_LESSONS", folder)
		wantContains(t, serve(t).Get(t, "en/lesson/notes"), "Our own notes")
	})
}

func TestServeRefusesMissingLessons(t *testing.T) {
	wantFailure(t, exitUsage, "--lessons: no such folder", "serve", "--lessons", filepath.Join(t.TempDir(), "gone"))
}

func TestTheHostKeyMustDifferFromTheToken(t *testing.T) {
	wantFailure(t, exitUsage, "same as the instructor token", "serve", "--instructor-token", "sesame", "--host-key", "sesame")
}
