package scenario

import (
	"lockstep/sim/run"
	"lockstep/sim/strictyaml"
	"lockstep/sim/world"
)

// maxPID is the largest process id on Linux.
const maxPID = 1 << 22

// readProcess reads the options of the process that runs a client's program.
func readProcess(o *world.ProcessOptions) strictyaml.Reader {
	return func(v strictyaml.Value) error {
		return v.Fields(map[string]strictyaml.Reader{
			"pid":          strictyaml.Into(&o.PID, whole(1, maxPID)),
			"calls":        strictyaml.Into(&o.Calls, whole(1, world.MaxCalls)),
			"call_delay":   strictyaml.Into(&o.CallDelay, span(0, run.TimeLimit)),
			"min_uptime":   strictyaml.Into(&o.MinUptime, span(0, run.TimeLimit)),
			"work_throws":  strictyaml.Into(&o.WorkThrows, truth),
			"trace_timers": strictyaml.Into(&o.TraceTimers, truth),
		})
	}
}
