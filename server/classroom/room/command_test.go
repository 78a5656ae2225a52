package room

import (
	"encoding/json"
	"errors"
	"reflect"
	"strings"
	"testing"
)

func TestParseCommandIsStrict(t *testing.T) {
	good, err := ParseCommand([]byte(`{"n":5,"do":"vote","poll":"q1","round":1,"choice":2}`))
	if err != nil || !reflect.DeepEqual(good, &Command{N: 5, Do: "vote", Poll: "q1", Round: 1, Choice: 2}) {
		t.Errorf("%+v, %v", good, err)
	}
	for _, text := range []string{``, `[]`, `{"do":"vote"`, `{"do":"vote"} {}`, `{"do":"vote"}}`, `{"do":"vote"}]`, `{"do":"vote","admin":true}`, `{"do":5}`, `{"choice":1.5}`, strings.Repeat(" ", MaxCommand) + `{}`} {
		if c, err := ParseCommand([]byte(text)); !errors.Is(err, ErrCommand) {
			t.Errorf("%.40s: %+v, %v", text, c, err)
		}
	}
}

func TestParseCommandAcceptsHalfACharacter(t *testing.T) {
	c, err := ParseCommand([]byte(`{"do":"poll-open","ask":"Safe? \ud83d"}`))
	if want := "Safe? \uFFFD"; err != nil || c.Ask != want {
		t.Errorf("got %+v, %v, want the question %q", c, err, want)
	}
}

// A command with an invalid field keeps its number.
func TestFieldErrorNamesTheField(t *testing.T) {
	for text, field := range map[string]string{
		`{"choice":"two","n":5}`: "choice", `{"n":5,"head":{"at":"far"}}`: "head.at", `{"admin":true,"n":5}`: "admin",
		`{"n":5,"` + strings.Repeat("é", 40) + `":1}`: strings.Repeat("é", 30) + "…", `{"n":5,"options":["a",2]}`: "options", `{"n":5,"choice":1.5}`: "choice",
		`{"n":5,"chosen":{"a":2}}`: "chosen",
	} {
		c, err := ParseCommand([]byte(text))
		if fieldErr, ok := errors.AsType[*FieldError](err); !ok || fieldErr.Field != field || c.N != 5 || !errors.Is(err, ErrCommand) {
			t.Errorf("%s: %+v, %v", text, c, err)
		}
	}
}

// FuzzCommands checks that no command makes a room panic or produce a view that cannot be
// encoded.
func FuzzCommands(f *testing.F) {
	for name, x := range validCommands {
		c := x.c
		c.Do = name
		text, err := json.Marshal(c)
		if err != nil {
			f.Fatal(err)
		}
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		c, err := ParseCommand(text)
		if err != nil {
			return
		}
		r := newTestRoom(t)
		for _, who := range []Participant{anonymous, viewer, volunteer, owner} {
			r.Do(noon, who, c)
		}
		if _, err := json.Marshal(r.View(Everything, noon)); err != nil {
			t.Fatal(err)
		}
	})
}
