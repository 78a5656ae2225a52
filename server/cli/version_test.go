package cli

import (
	"runtime/debug"
	"testing"

	"lockstep/sim/world"
)

func TestVersionNamesCommit(t *testing.T) {
	recorded := func(modified string) build {
		return recordedBuild([]debug.BuildSetting{
			{Key: "vcs.revision", Value: "0123456789abcdef"},
			{Key: "vcs.time", Value: "2027-01-08T03:04:05Z"},
			{Key: "vcs.modified", Value: modified},
		})
	}
	for _, row := range []struct {
		name  string
		build build
		want  string
	}{
		{"nothing is known", build{}, ""},
		{"outside a checkout", build{commit: "abc123", version: "abc123"}, ", commit abc123"},
		{"a release, committed in Malaysia", build{"abc123", "2027-01-08T03:04:05+08:00", "1.0.0"}, ", commit abc123 (2027-01-07 19:04 UTC), version 1.0.0"},
		{"the go command's record", recorded("false"), ", commit 0123456789ab (2027-01-08 03:04 UTC)"},
		{"uncommitted changes", recorded("true"), ", commit 0123456789ab-dirty (2027-01-08 03:04 UTC)"},
	} {
		if got, want := row.build.String(), "lockstep, engine "+world.Version+row.want; got != want {
			t.Errorf("%s: got %q, want %q", row.name, got, want)
		}
	}
}
