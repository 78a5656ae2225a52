package cli

import (
	"strings"
	"testing"

	"lockstep/server/internal/livepage"
)

func TestRoomOnLoopbackPrintsWarning(t *testing.T) {
	for _, flags := range []pageFlags{{Addr: "127.0.0.1:0", Room: true}, {Addr: "localhost:0", Room: true}, {Addr: "127.0.0.1:0"}} {
		page, err := flags.listen("en")
		if err != nil {
			t.Fatal(err)
		}
		var out strings.Builder
		page.serve(&out, livepage.Source{Feed: livepage.NewFeed()})
		page.close()
		if strings.Contains(out.String(), "Phones cannot") != flags.Room {
			t.Errorf("%+v printed:\n%s", flags, &out)
		}
	}
}
