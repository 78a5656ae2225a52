package timechart

import (
	"slices"
	"strings"

	"lockstep/sim/trace"
)

// maxValueLength is the length beyond which a value is not read. No label has room for it.
const maxValueLength = 400

// tokens splits text at the punctuation of JSON, of replies and of key names.
func tokens(text string) []string {
	isPunctuation := func(r rune) bool { return strings.ContainsRune(` "\{}[](),:|=/`, r) }
	return strings.FieldsFunc(text[:min(len(text), maxValueLength)], isPunctuation)
}

// field returns a field of JSON or of a hash, or "".
func field(stored, name string) string {
	fields := tokens(stored)
	if i := slices.Index(fields, name); i >= 0 && i+1 < len(fields) {
		return fields[i+1]
	}
	return ""
}

// bare returns the value that a program stored: {"value":100,"version":1} becomes 100.
func bare(stored string) string {
	if value := field(stored, "value"); value != "" {
		return value
	}
	return strings.Trim(stored, `"`)
}

func isNumber(text string) bool {
	return text != "" && strings.Trim(text, "0123456789.") == ""
}

// value formats a row's value with the scene's unit.
func (c *Chart) value(text string) string {
	if c.frame.Unit == "" || !isNumber(text) {
		return text
	}
	return strings.Replace(c.frame.Unit, UnitPlaceholder, text, 1)
}

// A version is the value of a table's row from a time on.
type version struct {
	at    trace.Time
	value string
}

// versionsOf returns the values that a row has had, oldest first.
func (c *Chart) versionsOf(key string) (versions []version) {
	if len(c.start.Tables) == 0 {
		return nil
	}
	if row := c.start.Tables[0].Row(key); row != nil {
		versions = append(versions, version{0, row.Value})
	}
	for _, q := range c.history.Queries {
		if e := q.Result; e != nil && e.Op == trace.OpSet && e.OK && e.Key == key {
			versions = append(versions, version{e.T, e.Value})
		}
	}
	sortStable(versions, func(a, b version) int { return int(a.at - b.at) })
	return versions
}

// cachedVersions returns the versions of the row that a Redis key is named after: product:42
// belongs to row 42.
func (c *Chart) cachedVersions(key string) []version {
	for _, part := range append(tokens(key), key) {
		if versions := c.versionsOf(part); versions != nil {
			return versions
		}
	}
	return nil
}

// staleSince returns the time from which a row has moved on from a value for good. It reports
// whether the row ever had the value.
func staleSince(versions []version, value string) (since trace.Time, known bool) {
	since = never
	for i := len(versions) - 1; i >= 0; i-- {
		if versions[i].value == value {
			return since, true
		}
		since = versions[i].at
	}
	return never, false
}

// Stale reports whether a key holds an earlier value of the row that it is named after.
func Stale(st *trace.State, k *trace.HeldKey) bool {
	if st.Table() == nil || !st.HasTraffic() {
		return false
	}
	value := bare(k.Value)
	for _, part := range append(tokens(k.Name), k.Name) {
		row := st.Table().Row(part)
		if row == nil {
			continue
		}

		initial := st.History[0].Tables[0].Row(part)
		had := func(e *trace.Event) bool { return e.Kind == trace.Result && e.OK && e.Key == part && e.Value == value }
		wasInitial := initial != nil && initial.Value == value
		return row.Value != value && (wasInitial || st.Latest(had) != nil)
	}
	return false
}
