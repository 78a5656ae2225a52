//go:build redis

package cli

import "regexp"

// Values that vary between runs on real servers: timestamps, tokens, durations and
// addresses.
var (
	timestampPattern = regexp.MustCompile(`(?m)^ *\d+\.\d{3} \d{3}`)
	tokenPattern     = regexp.MustCompile(`\b[0-9a-f]{4}…`)
	durationPattern  = regexp.MustCompile(`\d+(\.\d+)?(ms|us|s)\b|\d+(\.\d+)? (µs|ms|s)\b`)
	addressPattern   = regexp.MustCompile(`127\.0\.0\.1:\d+`)
)

func maskVariableParts(text string) string {
	text = timestampPattern.ReplaceAllString(text, "TIME")
	text = tokenPattern.ReplaceAllString(text, "TOKEN")
	text = durationPattern.ReplaceAllString(text, "SPAN")
	return addressPattern.ReplaceAllString(text, "ADDR")
}
