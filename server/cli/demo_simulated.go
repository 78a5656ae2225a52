package cli

import (
	"fmt"
	"io"
	"runtime"

	"lockstep/server/live/realredis"
	"lockstep/web/text/phrase"
)

// simulatedFlag belongs to the commands that start live demos.
type simulatedFlag struct {
	Simulated bool `env:"LOCKSTEP_SIMULATED" help:"Run demos on simulated Redis, even if redis-server or valkey-server is installed."`
}

// simulates reports whether a demo runs on simulated servers. It does not try the installed Redis, so
// one that cannot start is an error, and never leads to a simulation.
func (f simulatedFlag) simulates() bool { return f.Simulated || !hasRedis() }

func hasRedis() bool {
	_, err := realredis.Program()
	return err == nil
}

// demoLauncher returns the launcher of a server's demos. Only teach has the flag --simulated.
func (c *serveCommand) demoLauncher() demoLauncher {
	var flag simulatedFlag
	if c.teaching != nil {
		flag = c.teaching.flag
	}
	return demoLauncher{simulated: flag.simulates()}
}

// announceSimulatedDemos prints the start-up line that says that a server's demos are simulated.
func announceSimulatedDemos(out io.Writer) {
	say, _ := dataFlag{}.phrases(io.Discard, "en") // the built-in phrases always load
	fmt.Fprintln(out, "Live demos run on simulated Redis.", realRedisAdvice(say))
}

// realRedisAdvice says in one line how to run a simulated demo on real Redis.
func realRedisAdvice(say phrase.Catalog) string {
	switch {
	case hasRedis():
		return say.Say("demo.real.flag")
	case runtime.GOOS == "windows":
		return say.Say("demo.real.wsl")
	case runtime.GOOS == "darwin":
		return say.Say("demo.real.install", "command", "brew install redis")
	}
	return say.Say("demo.real.install", "command", "apt-get install redis-server")
}
