package cli

import (
	"fmt"
	"runtime/debug"
	"time"

	"lockstep/server/classroom/roomlog"
	"lockstep/server/connections/redisconn"
	"lockstep/sim/world"
)

// The Makefile sets these through the linker, which also works with -buildvcs=false.
var (
	buildCommit  string
	buildTime    string // of the commit, in RFC 3339
	buildVersion string // only in a release
)

// build identifies the source of a binary. Any of its fields may be empty.
type build struct {
	commit     string
	commitTime string // in RFC 3339
	version    string
}

// thisBuild returns what the linker has set. Without a commit, it uses the one that the go command
// recorded, if any.
func thisBuild() build {
	b := build{commit: buildCommit, commitTime: buildTime}
	if info, ok := debug.ReadBuildInfo(); ok && buildCommit == "" {
		b = recordedBuild(info.Settings)
	}
	b.version = buildVersion
	return b
}

func recordedBuild(settings []debug.BuildSetting) build {
	var b build
	var suffix string
	for _, s := range settings {
		switch {
		case s.Key == "vcs.revision":
			b.commit = s.Value[:min(12, len(s.Value))]
		case s.Key == "vcs.time":
			b.commitTime = s.Value
		case s.Key == "vcs.modified" && s.Value == "true":
			suffix = "-dirty"
		}
	}
	b.commit += suffix
	return b
}

// String returns the first line of --version. The changelog's headings give times in the same form.
func (b build) String() string {
	line := "lockstep, engine " + world.Version
	if b.commit != "" {
		line += ", commit " + b.commit
	}
	if at, err := time.Parse(time.RFC3339, b.commitTime); err == nil {
		line += at.UTC().Format(" (2006-01-02 15:04 UTC)")
	}
	if b.version != "" && b.version != b.commit {
		line += ", version " + b.version
	}
	return line
}

// versionText returns the output of --version. Servers with the same second line can share a Redis.
func versionText() string {
	return fmt.Sprintf("%s\nRedis format: %d.%d.%s (data.rooms.engine)", thisBuild(), redisconn.DataFormat, roomlog.Format, world.Version)
}
