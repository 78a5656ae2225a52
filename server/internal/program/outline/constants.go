package outline

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"lockstep/server/internal/program/jsscan"
)

var (
	// After any other word, as in "an hour", the amount is 1.
	numberWords = map[string]float64{
		"two": 2, "three": 3, "four": 4, "five": 5, "six": 6, "seven": 7, "eight": 8, "nine": 9,
		"ten": 10, "twelve": 12, "fifteen": 15, "twenty": 20, "thirty": 30, "sixty": 60, "两": 2, "半": 0.5,
	}

	ttlName = regexp.MustCompile(`\b(ttl|lease|expir\w+|lock (timeout|duration|ms))\b`)

	// durationInProse captures an optional amount, and then one group for each of proseUnits.
	durationInProse = regexp.MustCompile(`(?:(\d+(?:\.\d+)?|\b[a-z]+\b|[一两半])[ 个-]?|\b)(?:` +
		`((?:milliseconds?|millis|milisaat|ms)\b|毫秒)|((?:seconds?|secs?|saat|s)\b|秒)|` +
		`((?:minutes?|minit|mins?|m)\b|分钟)|((?:hours?|hrs?|jam|h)\b|小时)|((?:days?|hari|d)\b|天))`)
	proseUnits = []time.Duration{time.Millisecond, time.Second, time.Minute, time.Hour, 24 * time.Hour}
)

// Misread finds a number that yields ttl, although its name or comment describes a duration 1,000
// times longer or shorter. An example is "60 * 60; // 1 hour" with a ttl of 3.6 s. It returns the
// line and the described duration, or zeros. It is safe outside a program worker.
func Misread(source string, ttl time.Duration) (line int, described time.Duration) {
	a := &annotations{source: source, tokens: jsscan.Tokens(source)}
	for at := 0; at < len(a.tokens); at++ {
		start := at
		var n float64
		if n, at = a.product(start); n == 0 || n != float64(ttl.Milliseconds()) && n != ttl.Seconds() {
			continue
		}
		names := a.namesOf(start)
		durations := a.describedDurations(start, n, names)
		if slices.Contains(durations, ttl) { // this number explains the TTL, so any other is a coincidence
			return 0, 0
		}
		other := 1000 * ttl
		if n == ttl.Seconds() {
			// A retry delay of 30 ms often stands next to a TTL of 30 s.
			if other = ttl / 1000; !ttlName.MatchString(jsscan.Words(strings.Join(names, " "))) {
				continue
			}
		}
		if line == 0 && slices.Contains(durations, other) {
			line, described = 1+strings.Count(source[:a.tokens[start].Offset], "\n"), other
		}
	}
	return line, described
}

// namesOf returns the names that lead up to the number at an index, nearest first: those of the
// setting that it is the default for, of its type and of its variable.
func (a *annotations) namesOf(at int) (names []string) {
	for i, first := at-1, a.startOfLine(at); i >= first && !slices.Contains([]string{",", ";", "{", "/", "+", "-"}, a.tokens[i].Text); i-- {
		if t := a.tokens[i]; t.Kind == jsscan.Name || t.Kind == jsscan.String {
			names = append(names, t.Text)
		}
	}
	return names
}

// product returns the value of the numbers that are multiplied from an index on, and the index of
// the last factor. The value is 0 if a factor is not a decimal number, with or without quotes.
func (a *annotations) product(at int) (value float64, last int) {
	for value = 1; ; at += 2 {
		factor := 0.0
		if t := a.tokens.At(at); t.Kind == jsscan.Number || t.Kind == jsscan.String {
			factor, _ = strconv.ParseFloat(strings.ReplaceAll(strings.Trim(t.Text, `'"`), "_", ""), 64)
		}
		if value *= factor; !a.tokens.Match(at+1, "*") {
			return value, at
		}
	}
}

// describedDurations returns what the names and the comments of the number n say that it means.
// The number starts at an index.
func (a *annotations) describedDurations(at int, n float64, names []string) (durations []time.Duration) {
	named := ""
	for _, name := range names {
		named = cmp.Or(named, unitOfName(name))
	}
	before := a.commentBefore(a.startOfLine(at))
	after, _ := a.endOfLine(at)
	switch cmp.Or(named, statedUnit(after), statedUnit(before)) {
	case SecondsUnit:
		durations = append(durations, time.Duration(n)*time.Second)
	case MillisecondsUnit:
		durations = append(durations, time.Duration(n)*time.Millisecond)
	}
	text := jsscan.Words(strings.Join(names, " ")) + "\n" + strings.ToLower(before+"\n"+after)
	for _, match := range durationInProse.FindAllStringSubmatch(text, -1) {
		unit := proseUnits[slices.IndexFunc(match[2:], func(group string) bool { return group != "" })]
		amount, _ := strconv.ParseFloat(match[1], 64) // 0 for a word
		durations = append(durations, time.Duration(cmp.Or(amount, numberWords[match[1]], 1)*float64(unit)))
	}
	return durations
}
