package room_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"lockstep/server/classroom/room"
	"lockstep/server/classroom/roomlog"
	"lockstep/server/classroom/roomstate"
	"lockstep/sim/run"
	"lockstep/sim/testing/golden"
)

// storedFields lists the JSON values in a type, such as "snapshot.room.state.polls[].id string". It
// leaves out Go's names, which may change freely. enclosing holds the structs on the path so far.
func storedFields(t *testing.T, path string, typ reflect.Type, enclosing ...reflect.Type) []string {
	if typ == reflect.TypeFor[room.Room]() {
		typ = room.EncodedType
	}
	if reflect.PointerTo(typ).Implements(reflect.TypeFor[json.Marshaler]()) {
		if strings.HasPrefix(typ.PkgPath(), "lockstep/") {
			t.Fatalf("%s encodes itself: make storedFields list the type that it writes, as it does for room.Room", typ)
		}
		return []string{path + " " + typ.String()}
	}

	switch typ.Kind() {
	case reflect.Pointer:
		return storedFields(t, path, typ.Elem(), enclosing...)
	case reflect.Slice:
		return storedFields(t, path+"[]", typ.Elem(), enclosing...)
	case reflect.Array:
		return storedFields(t, fmt.Sprintf("%s[%d]", path, typ.Len()), typ.Elem(), enclosing...)
	case reflect.Map:
		return storedFields(t, fmt.Sprintf("%s[%s]", path, typ.Key().Kind()), typ.Elem(), enclosing...)
	case reflect.Struct:
		if slices.Contains(enclosing, typ) {
			return []string{path + " recursive"}
		}
		return structFields(t, path, typ, append(enclosing, typ)...)
	}
	return []string{path + " " + typ.Kind().String()}
}

func structFields(t *testing.T, path string, typ reflect.Type, enclosing ...reflect.Type) (lines []string) {
	for field := range typ.Fields() {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		if field.Anonymous && name == "" {
			lines = append(lines, storedFields(t, path, field.Type, enclosing...)...)
			continue
		}
		if !field.IsExported() || name == "-" {
			continue
		}
		if name == "" {
			name = field.Name
		}
		lines = append(lines, storedFields(t, path+"."+name, field.Type, enclosing...)...)
	}
	return lines
}

// describeFormat lists what the servers that share a room must agree on, in sorted lines.
func describeFormat(t *testing.T) []string {
	lines := slices.Concat(
		storedFields(t, "snapshot", reflect.TypeFor[roomstate.State]()),
		storedFields(t, "update", reflect.TypeFor[roomstate.Update]()),
	)
	for _, name := range room.CommandNames {
		lines = append(lines, "command "+name)
	}
	for verb := run.Crash; verb.Valid(); verb++ {
		line := fmt.Sprintf("verb %02d %s", uint8(verb), verb)
		for _, field := range verb.Form().Fields() {
			line += " " + field.Name
		}
		lines = append(lines, line)
	}
	slices.Sort(lines)
	return lines
}

// Each server applies a room's log itself, so two servers with one format number must know the same
// commands, fields and faults. For that reason, -update never overwrites a golden file.
func TestFormatIsRecorded(t *testing.T) {
	file := fmt.Sprintf("testdata/format-%d.txt", roomlog.Format)
	current := describeFormat(t)

	text, err := os.ReadFile(file)
	if errors.Is(err, fs.ErrNotExist) {
		if !golden.Updating() {
			t.Fatalf("format %d has no %s: run make update to record it, and delete the previous format's file", roomlog.Format, file)
		}
		text = []byte(strings.Join(current, "\n") + "\n")
		err = os.WriteFile(file, text, 0o644)
	}
	if err != nil {
		t.Fatal(err)
	}
	recorded := strings.Split(strings.TrimSpace(string(text)), "\n")

	var changes []string
	for _, line := range current {
		if !slices.Contains(recorded, line) {
			changes = append(changes, "added:   "+line)
		}
	}
	for _, line := range recorded {
		if !slices.Contains(current, line) {
			changes = append(changes, "removed: "+line)
		}
	}
	if len(changes) > 0 {
		t.Errorf("the room's format differs from %s, so old and new servers would apply one log differently.\n%s\nRaise Format in server/classroom/roomlog to %d, then run make update. Do not edit the golden file.",
			file, strings.Join(changes, "\n"), roomlog.Format+1)
	}
}
