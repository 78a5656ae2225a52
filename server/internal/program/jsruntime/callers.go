package jsruntime

import (
	"regexp"

	"lockstep/server/internal/program/bundle"
)

// These match the names of imported files.
var (
	loggerFile    = regexp.MustCompile(`(?i)(^|[/._-])(log|logger|logging)([/._-]|$)|[a-z]logger\.`)
	telemetryFile = regexp.MustCompile(`(?i)(^|[/._-])(metrics?|trac(er|ing)|telemetry|otel|sentry|instrumentation|observability)([/._-]|$)`)
	settingsFile  = regexp.MustCompile(`(?i)config|setting|(^|[/._-])env(ironment)?s?([/._-]|$)`)
	lockFile      = regexp.MustCompile(`(?i)(^|[^b])lock|mutex|lease|semaphore|redis`)
)

// inTelemetry reports whether a logger or a tracer is at work, so that what it lacks can get a stand-in.
func (p *process) inTelemetry() bool {
	return p.code.project.UsesStandIns() && p.loading() == nil && p.caller() == "telemetry"
}

// caller says whose code is using a stand-in: "telemetry" for a logger and what it calls, or a
// tracer; "neighbor" for any other imported file; and "" for the entry or the driver.
func (p *process) caller() (kind string) {
	stack := p.vm.CaptureCallStack(maxSearchDepth, nil)
	for i := range stack {
		position := p.code.ofStack(stack[i : i+1])
		if position == 0 {
			continue
		}
		switch file, _ := p.code.locate(position); {
		case position <= maxLine || file == bundle.DriverFile:
			return kind
		case lockFile.MatchString(file):
			return "neighbor"
		case loggerFile.MatchString(file) || kind == "" && telemetryFile.MatchString(file):
			return "telemetry"
		}
		kind = "neighbor"
	}
	return kind
}
