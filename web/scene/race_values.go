package scene

import (
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/history"
	"lockstep/sim/trace"
)

// tokens splits text at the punctuation of JSON, of replies and of key names.
func tokens(text string) []string {
	return strings.FieldsFunc(firstRunes(text, 400), func(r rune) bool { return strings.ContainsRune(` "\{}[](),:|=/`, r) })
}

// cachedRow reads a row's value and version from what a program stored: the fields value
// and version of JSON or of a hash. ok is false for any other text.
func cachedRow(stored string) (value, version string, ok bool) {
	fields := tokens(stored)
	value = argAfter(fields, "value")
	return value, argAfter(fields, "version"), value != ""
}

// storedText shortens a stored value: {"value":100,"version":1} becomes "100 v1".
func storedText(stored string) string {
	value, version, ok := cachedRow(stored)
	switch {
	case !ok:
		return strings.Trim(stored, `"`)
	case version != "":
		return value + " v" + version
	}
	return value
}

// maxShownValue is the length at which a trace stops listing the elements of a collection.
const maxShownValue = 1 << 10

// collectionText lists the fields of a hash, and counts the members of any other collection. A
// trace does not record the type, so a list of pairs counts as a hash if the first element of
// each pair is a word.
func (v *trafficView) collectionText(stored string) string {
	elements := history.Members(stored)
	var fields []string
	for i := 1; i < len(elements); i += 2 {
		if strings.Trim(strings.ToLower(elements[i-1]), "abcdefghijklmnopqrstuvwxyz_") == "" {
			fields = append(fields, elements[i-1]+"="+elements[i])
		}
	}
	switch {
	case 2*len(fields) == len(elements):
		return strings.Join(fields, " ")
	case len(stored) > maxShownValue:
		return "≥ " + v.counted("members", len(elements))
	}
	return v.counted("members", len(elements))
}

// replyText abbreviates a reply. It returns "" for a list.
func replyText(reply string) string {
	if _, _, ok := cachedRow(reply); ok {
		return storedText(reply)
	}
	switch {
	case strings.HasPrefix(reply, "(error)"):
		return "ERR"
	case isMiss(reply):
		return "nil"
	case strings.HasPrefix(reply, "["):
		return ""
	}
	return storedText(strings.TrimPrefix(reply, "(integer) "))
}

func isMiss(reply string) bool {
	return !slices.ContainsFunc(tokens(reply), func(word string) bool { return word != "nil" && word != "empty" && word != "array" })
}

// commandText names a Redis command, with the value that a SET stores.
func (v *trafficView) commandText(cmd []string) string {
	switch name := strings.ToUpper(cmd[0]); {
	case strings.HasPrefix(name, "EVAL"):
		return v.text("script")
	case name == "SET" && slices.Contains(cmd, "NX"):
		return "SET NX"
	case name == "SET" && len(cmd) > 2:
		return "SET " + storedText(cmd[2])
	default:
		return name
	}
}

// outdatedRow returns the row whose earlier value k still holds, or nil. A Redis key belongs
// to a row if its name contains the row's key as a component: product:42 belongs to row 42.
func (v *trafficView) outdatedRow(k *trace.HeldKey) *trace.Row {
	table := v.st.Table()
	if table == nil {
		return nil
	}
	value, version, ok := cachedRow(k.Value)
	if !ok {
		value = strings.Trim(k.Value, `"`)
	}
	for _, part := range append(tokens(k.Name), k.Name) {
		row := table.Row(part)
		if row == nil || row.Value == value {
			continue
		}
		if n, err := strconv.ParseInt(version, 10, 64); err == nil && n < row.Version || slices.Contains(v.valuesOf(part), value) {
			return row
		}
	}
	return nil
}

// valuesOf returns the values that a row has had, oldest first.
func (v *trafficView) valuesOf(key string) (values []string) {
	if row := v.start.Tables[0].Row(key); row != nil {
		values = append(values, row.Value)
	}
	for _, e := range v.st.History {
		if e.Kind == trace.Result && e.Op == trace.OpSet && e.OK && e.Key == key {
			values = append(values, e.Value)
		}
	}
	return values
}
