package lockpanel

import (
	"net/url"
	"strings"
	"testing"

	"lockstep/server/testing/coursetest"
)

// press returns the lock after its conclusion's button.
func (f *fixture) press(s *Setup, c *Conclusion) *Setup {
	f.Helper()
	fields := s.Follow(c)
	fields.Set("run", "link")
	pressed, err := Configure(f.library, s.Run, fields)
	if err != nil {
		f.Fatalf("%v, and then %v: %v", s.Run.Params, fields, err)
	}
	return pressed
}

func TestTheRuleOfTheConclusion(t *testing.T) {
	f := newFixture(t)
	for typed, want := range map[string]string{
		"setup=single ttl=30 work=2":                             "keep",
		"setup=single ttl=5 work=4":                              "longer ttl=15s",
		"setup=single ttl=5min work=5min":                        "longer ttl=900s",
		"setup=single ttl=24h work=5":                            "shorter ttl=300s",
		"setup=single ttl=25min work=1h watchdog=on":             "shorter ttl=30s",
		"setup=sentinel ttl=30 work=2 watchdog=on":               "keep",
		"setup=sentinel ttl=30 work=5min watchdog=on":            "longer ttl=120s",
		"setup=sentinel ttl=30 work=5min watchdog=on fencing=on": "longer ttl=120s",
		"setup=sentinel ttl=60 work=10min":                       "watchdog ttl=120s&watchdog=on",

		// Both sides of each limit.
		"setup=redlock ttl=8 work=4":                           "keep",
		"setup=redlock ttl=7.9 work=4":                         "longer ttl=15s",
		"setup=single ttl=2.1 work=100ms":                      "keep",
		"setup=single ttl=2 work=100ms":                        "longer ttl=5s",
		"setup=single ttl=10min work=599":                      "longer ttl=1800s",
		"setup=single ttl=20min work=10min":                    "keep",
		"setup=single ttl=5min work=1":                         "keep",
		"setup=single ttl=301 work=1":                          "shorter ttl=300s",
		"setup=single ttl=30min work=3min":                     "keep",
		"setup=single ttl=31min work=3min":                     "shorter ttl=540s",
		"setup=single ttl=5 work=1min watchdog=on":             "keep",
		"setup=single ttl=4 work=1min watchdog=on":             "longer ttl=30s",
		"setup=sentinel ttl=30 work=29 watchdog=on":            "keep",
		"setup=sentinel ttl=30 work=30 watchdog=on":            "longer ttl=120s",
		"ttl=80 work=5min watchdog=on down_after=20":           "keep",
		"ttl=79 work=5min watchdog=on down_after=20":           "longer ttl=90s",
		"ttl=8min work=10min watchdog=on down_after=2min":      "keep",
		"ttl=9min work=10min watchdog=on down_after=2min":      "shorter ttl=480s",
		"timings=slowed ttl=10 work=1min watchdog=on":          "longer keep=timings&ttl=30s",
		"setup=single ttl=25min work=1h renewal=29":            "shorter renewal=10s&ttl=30s",
		"setup=single ttl=25min work=1h renewal=5min":          "shorter renewal=10s&ttl=30s",
		"setup=single ttl=25min work=1h renewal=5":             "shorter ttl=30s",
		"setup=single ttl=45 work=10min renewal=22":            "keep",
		"setup=single ttl=45 work=10min renewal=22.5":          "renewal renewal=15s",
		"setup=single ttl=45 work=46min renewal=30":            "renewal renewal=15s",
		"setup=single ttl=45 work=40 renewal=30":               "keep",
		"setup=single ttl=45 work=44 renewal=44":               "",
		"setup=single ttl=45 work=10min renewal=44":            "renewal renewal=15s",
		"setup=redlock ttl=8 work=4 quorum=2":                  "quorum quorum=3",
		"setup=redlock ttl=8 work=4 nodes=6 quorum=3":          "quorum quorum=4",
		"setup=redlock ttl=8 work=4 quorum=4":                  "keep",
		"scenario=redlock quorum=2":                            "",
		"ttl=30 work=2 lock.kind=setpx":                        "",
		"setup=single clients.B.work.takes=1m":                 "",
		"setup=single watchdog=on lock.max_extensions=3 ttl=3": "",
		"scenario=first-lock":                                  "",
	} {
		s, got := f.setup(typed), ""
		c := s.Conclude(nil)
		if c != nil {
			got = strings.TrimSpace(string(c.Advice) + " " + s.Follow(c).Encode())
		}
		if got != want {
			t.Errorf("%s: got %q, want %q", typed, got, want)
		} else if c != nil {
			if after := f.press(s, c).Conclude(nil); after == nil || after.Advice != Keep {
				t.Errorf("%s: the button leads to %+v", typed, after)
			}
		}
	}
}

func TestTheButtonChangesOnlyWhatItNames(t *testing.T) {
	f, say := newFixture(t), coursetest.Phrases(t, "en")
	for _, typed := range []string{"", "timings=slowed lag=3s", "timings=slowed ttl=1h fencing=on", "timings=real", "setup=redlock", "setup=redlock timings=slowed quorum=2"} {
		s := f.setup(typed)
		c := s.Conclude(nil)
		pressed := f.press(s, c)
		for i, before := range s.Fields(say) {
			after := pressed.Fields(say)[i]
			if named := s.Follow(c).Has(before.Name); named == (after == before) {
				t.Errorf("%q: the button names %s: %t, but it was %s and is %s", typed, before.Name, named, before.Value, after.Value)
			}
		}
	}

	typedTTL, err := Configure(f.library, f.setup("").Run, url.Values{"run": {"link"}, "ttl": {"15"}})
	if err != nil || typedTTL.timings() != timingsReal {
		t.Errorf("a typed TTL does not bring real timings: %v", err)
	}
	if _, err := Configure(f.library, f.setup("").Run, url.Values{"keep": {"lag"}}); err == nil {
		t.Error("an unknown value of keep is accepted")
	}
}

func TestTheWordsOfTheConclusion(t *testing.T) {
	f, say := newFixture(t), coursetest.Phrases(t, "en")
	const premise = "This assumes correct lock code: see the checklist."
	const harm = " | Try fencing | If running the job twice would do harm, also protect the write."
	for typed, want := range map[string]string{
		"setup=single ttl=30 work=2":             "4 faults still break this lock. | This TTL fits the work. If the holder crashes, others wait up to 30 s. Give the work a timeout below 30 s." + harm,
		"setup=single ttl=30 work=2 fencing=on":  "This TTL fits the work. | If the holder crashes, others wait up to 30 s. Give the work a timeout below 30 s. |  | Fencing rejects a late write, but cannot stop a repeated payment or email.",
		"setup=single ttl=30min work=10min":      "4 faults still break this lock. | This TTL fits the work. If the holder crashes, others wait up to 30 min. A watchdog would shorten that wait. Give the work a timeout below 30 min." + harm,
		"setup=single ttl=30 work=1m renewal=10": "3 faults still break this lock. | This TTL fits the work. The lock is lost if the holder pauses or blocks its event loop for about 20 s. Retry a failed renewal, and stop if the lock is lost. Limit how long a job can keep renewing." + harm,
		"setup=single ttl=5 work=4":              "The TTL is too short. | It leaves a margin of only 1 s. If your job has a timeout, a TTL just above it is enough. | Try 15 s",
		"setup=single ttl=5min work=5min":        "The TTL is too short. | It leaves no margin. If your job has a timeout, a TTL just above it is enough. | Try 15 min",
		"setup=single ttl=2 work=3 fencing=on":   "The TTL is too short. | The lock expires before the work ends. If your job has a timeout, a TTL just above it is enough. | Try 10 s",
		"setup=single ttl=3 work=5 watchdog=on":  "The TTL is too short. | It leaves a margin of only 2 s. | Try 30 s",
		"ttl=30 work=1h watchdog=on":             "The TTL is too short. | The watchdog cannot renew the lock during a failover. In Redisson, raise the TTL with lockWatchdogTimeout, not a leaseTime. The faults were not simulated. | Try 2 min",
		"setup=single ttl=45 work=1m renewal=30": "The lock is renewed too rarely. | If one renewal fails, the lock expires before the next. Renew after a third of the TTL. | Try every 15 s",
		"setup=single ttl=60 work=10min":         "Renew this lock. | A TTL long enough for this work would block others for 30 min after a crash. If you cannot use a watchdog, set the TTL to 30 min. | Try a watchdog",
		"setup=single ttl=1h work=5":             "A crash blocks others for 60 min. | Keep this TTL if the key also marks the job as done, or must last while the job waits in a queue or pauses for a long time. | Try 5 min",
		"setup=redlock ttl=5 work=4 quorum=2":    "The quorum is not a majority. | Two clients can each get 2 of the 5 nodes, and both hold the lock. | Try quorum 3",

		// The rows show that the TTL is not the problem.
		"ttl=5 work=4 min_replicas=3":                         "",
		"ttl=5 work=2 replicas=1 lag=4s wait=on":              "",
		"setup=single ttl=30 work=2 network.latency=14s..15s": "",
	} {
		s, got := f.setup(typed), ""
		rows := f.rows(s)
		if c := s.Conclude(rows); c != nil {
			said := s.DescribeConclusion(say, c, rows)
			got = said.Title + " | " + said.Text + " | " + said.Button
			if said.Closing != "" {
				got += " | " + said.Closing
			}
			if said.Premise != premise {
				t.Errorf("%s: the premise is %q", typed, said.Premise)
			}
		}
		if got = plain(got); got != want {
			t.Errorf("%s:\n got %q\nwant %q", typed, got, want)
		}
	}
}

func TestTheConclusionNamesTheRowsThatWereTooLong(t *testing.T) {
	rows := []Row{{Fault: Pause, State: Unchecked, Reason: reasonLimit}, {Fault: Crash, State: Breaks}, {Fault: Slow, State: Unchecked, Reason: reasonLimit}}
	s := newFixture(t).setup("ttl=3h work=1h")
	got := s.DescribeConclusion(coursetest.Phrases(t, "en"), s.Conclude(rows), rows).Text
	if !strings.HasSuffix(got, ". Not checked: “The holder pauses”, “The work is slow”.") {
		t.Errorf("got %q", got)
	}
}

func TestFencingIsOfferedOnlyIfARowHasRunIt(t *testing.T) {
	s, say := newFixture(t).setup("setup=single ttl=30 work=2"), coursetest.Phrases(t, "en")
	for name, tt := range map[string]struct {
		rows          []Row
		title, button string
	}{
		"no red row":     {[]Row{{Fault: Down, State: Conditional, Remedies: []string{"fencing"}}}, "This TTL fits the work.", ""},
		"no remedy":      {[]Row{{Fault: Pause, State: Breaks}}, "1 fault still breaks this lock.", ""},
		"another remedy": {[]Row{{Fault: Crash, State: Breaks, Remedies: []string{"fsync"}}}, "1 fault still breaks this lock.", ""},
		"one of two": {
			[]Row{{Fault: Pause, State: Breaks, Remedies: []string{"fencing"}}, {Fault: Crash, State: Breaks}},
			"2 faults still break this lock.", "Try fencing",
		},
	} {
		said := s.DescribeConclusion(say, s.Conclude(tt.rows), tt.rows)
		if got, want := said.Title+said.Button, tt.title+tt.button; got != want {
			t.Errorf("%s: got %q, want %q", name, got, want)
		}
	}
}
