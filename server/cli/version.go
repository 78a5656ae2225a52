package cli

import (
	"cmp"
	"runtime/debug"

	"lockstep/sim/world"
)

// buildCommit is set by the Makefile through the linker, which also works with
// -buildvcs=false.
var buildCommit string

// buildVersion is set in the same way, but only for a release.
var buildVersion string

// versionLine returns the output of --version. Without a commit from the linker it
// uses the one that the go command recorded, if any.
func versionLine(commit, version string) string {
	line := "lockstep, engine " + world.Version
	if info, ok := debug.ReadBuildInfo(); ok {
		commit = cmp.Or(commit, recordedCommit(info.Settings))
	}
	if commit != "" {
		line += ", commit " + commit
	}
	if version != "" && version != commit {
		line += ", version " + version
	}
	return line
}

func recordedCommit(settings []debug.BuildSetting) string {
	var revision, suffix string
	for _, s := range settings {
		switch {
		case s.Key == "vcs.revision":
			revision = s.Value[:min(12, len(s.Value))]
		case s.Key == "vcs.modified" && s.Value == "true":
			suffix = "-dirty"
		}
	}
	return revision + suffix
}
