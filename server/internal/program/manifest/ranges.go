package manifest

import (
	"math"
	"regexp"
	"strconv"
	"strings"
)

// comparator matches one part of a range, such as ">= 4.6" or "5.x".
var comparator = regexp.MustCompile(`^\s*([<>]=?|[=^~-])?\s*v?(\d{1,6})((?:\.[\dxX*]+){0,2})(?:[-+][\w.+-]+)?(?:\s+|$)`)

// unstable matches a range within one minor version before 1.0.0, such as "^0.2.1".
var unstable = regexp.MustCompile(`^\s*[=^~]?v?(0\.\d+)[\w.+*-]*\s*$`)

// majors returns the lowest and the highest major version that an npm range allows. It reports
// false for anything else, such as a URL or a path.
func majors(versions string) (lowest, highest int, ok bool) {
	switch strings.TrimSpace(versions) {
	case "*", "x", "latest", "next":
		return 0, math.MaxInt, true
	}
	lowest = math.MaxInt
	for alternative := range strings.SplitSeq(versions, "||") {
		low, high := 0, math.MaxInt
		for more := true; more; more = alternative != "" {
			match := comparator.FindStringSubmatch(alternative)
			if match == nil {
				return 0, 0, false
			}
			alternative = alternative[len(match[0]):]
			major, _ := strconv.Atoi(match[2])
			switch operator, rest := match[1], match[3]; {
			case operator == ">" && rest == "":
				low = major + 1
			case operator == ">" || operator == ">=":
				low = major
			case operator == "<" && strings.Trim(rest, ".0xX*") == "":
				high = major - 1
			case operator == "<" || operator == "<=" || operator == "-":
				high = major
			default:
				low, high = major, major
			}
		}
		lowest, highest = min(lowest, low), max(highest, high)
	}
	return lowest, highest, true
}

// leadingNumber returns the major version of an exact version.
func leadingNumber(version string) (int, bool) {
	digits, _, found := strings.Cut(version, ".")
	major, err := strconv.Atoi(digits)
	return major, found && err == nil && major >= 0
}
