package lockpanel

import (
	"net/url"
	"strings"
	"testing"

	"lockstep/server/testing/coursetest"
)

func TestTheNoticeNamesWhatTheSwitchOfTimingsChanged(t *testing.T) {
	const (
		opening  = "To test your lock, real timings replaced the teaching ones: "
		replicas = "Replicas 1 → 2, "
		rest     = "Replication lag 2.5 s → 10 ms, Failover after 500 ms → 30 s."
	)
	f := newFixture(t)
	for _, c := range []struct{ link, earlier, entry, want string }{
		{"", "", "ttl=15", opening + replicas + rest},
		{"", "", "work=2", opening + replicas + rest},
		{"", "", "wait=on", opening + replicas + rest},
		{"", "setup=single ttl=15", "setup=sentinel", opening + replicas + rest},
		{"", "replicas=3", "ttl=15", opening + rest},
		{"", "", "ttl=15&replicas=3", opening + rest},
		{"", "", "ttl=15&min_replicas=2", opening + replicas + rest},
		{"lock.ttl=30s", "", "work=2", opening + "Failover after 5 s → 30 s."},

		{"", "", "ttl=5", ""},
		{"", "", "fencing=on", ""},
		{"", "", "watchdog=on", ""},
		{"", "", "timings=real", ""},
		{"", "", "ttl=15&keep=timings", ""},
		{"", "ttl=15", "ttl=20", ""},
		{"", "ttl=15", "timings=slowed", ""},
		{"", "setup=single", "ttl=15", ""},
	} {
		typed, _ := url.ParseQuery("run=link&" + c.entry)
		s, err := Configure(f.library, f.changed(shopWith(c.link), c.earlier).Run, typed)
		if err != nil {
			t.Fatalf("%+v: %v", c, err)
		}

		got := s.TimingsNotice(coursetest.Phrases(t, "en")).Text
		if got = strings.ReplaceAll(got, "\u00a0", " "); got != c.want {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}

func TestATypedAddressHasNoNotice(t *testing.T) {
	if got := newFixture(t).setup("ttl=15").TimingsNotice(nil); got.Values != nil {
		t.Errorf("got %+v, although the visitor never saw the slowed shop", got)
	}
}
