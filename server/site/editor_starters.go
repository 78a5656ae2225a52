package site

import "lockstep/lessons"

// starterFiles names the editor's initial program for each scenario whose point the default
// program, a lock with a token on one address, would miss.
var starterFiles = map[string]string{
	"foreign-release":  "plain-del.mjs",
	"failover":         "sentinel.mjs",
	"cluster-failover": "cluster.mjs",
	"redlock":          "redlock.mjs",
	"paused-redlock":   "redlock.mjs",
	"clock-jump":       "redlock.mjs",
	semaphoreWorld:     "semaphore.mjs",
}

// starterFor returns the editor's initial program in a scenario without traffic.
func starterFor(world string) string {
	file, ok := starterFiles[world]
	if !ok {
		return lessons.DefaultProgram
	}
	source, err := lessons.FS.ReadFile("code/exercises/editor/" + file)
	if err != nil {
		panic(err) // cannot happen: the files are embedded
	}
	return string(source)
}
