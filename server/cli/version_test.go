package cli

import (
	"runtime/debug"
	"strings"
	"testing"
)

func TestVersionNamesCommit(t *testing.T) {
	if got := versionLine("abc123", "abc123"); !strings.HasSuffix(got, ", commit abc123") {
		t.Errorf("commit from the linker: %q", got)
	}
	if got := versionLine("abc123", "1.0.0"); !strings.HasSuffix(got, ", commit abc123, version 1.0.0") {
		t.Errorf("a release: %q", got)
	}
	for modified, want := range map[string]string{"false": "0123456789ab", "true": "0123456789ab-dirty"} {
		settings := []debug.BuildSetting{{Key: "vcs.revision", Value: "0123456789abcdef"}, {Key: "vcs.modified", Value: modified}}
		if got := recordedCommit(settings); got != want {
			t.Errorf("recorded commit = %q, want %q", got, want)
		}
	}
}
