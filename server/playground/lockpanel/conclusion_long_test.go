//go:build long

package lockpanel

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/server/testing/coursetest"
)

// faultNumbers finds what a conclusion says about a fault, by the row that must say the same.
var faultNumbers = map[Fault]*regexp.Regexp{
	Pause: regexp.MustCompile(`for about ([\d.]+\x{a0}\w+)`),
	Dead:  regexp.MustCompile(`(?:crash blocks others for|crashes, others wait up to) ([\d.]+\x{a0}\w+)`),
}

func fits(c *Conclusion) bool { return c.Advice == Keep || c.Advice == StillBreaks }

// conclude returns a lock's conclusion, and counts the numbers in it that it has compared with the rows.
func (f *fixture) conclude(typed string, s *Setup, compared map[Fault]int) *Conclusion {
	say, rows := coursetest.Phrases(f, "en"), f.rows(s)
	c := s.Conclude(rows)
	if c == nil {
		f.Fatalf("%s: no conclusion for %v", typed, s.Run.Params)
	}
	said := s.DescribeConclusion(say, c, rows)
	red := len(slices.DeleteFunc(slices.Clone(rows), func(r Row) bool { return r.State != Breaks }))
	if fits(c) && (red > 0) != strings.HasPrefix(said.Title, fmt.Sprint(red, " fault")) {
		f.Errorf("%s: %q stands above %d red rows", typed, said.Title, red)
	}
	for fault, pattern := range faultNumbers {
		match := pattern.FindStringSubmatch(said.Title + said.Text)
		if match == nil {
			continue
		}
		compared[fault]++
		hasNumber := func(row Row) bool {
			text := s.Describe(say, &row)
			shown := map[Fault]string{Pause: strings.TrimSuffix(plain(text.Result), " or more"), Dead: text.Wait}[fault]
			return row.Fault == fault && strings.HasSuffix(plain(shown), " "+plain(match[1]))
		}
		if !slices.ContainsFunc(rows, hasNumber) {
			f.Errorf("%s: the %s row lacks the number in %q", typed, fault, match[0])
		}
	}
	return c
}

func TestOnePressLeadsToALockThatFitsAndSells(t *testing.T) {
	t.Parallel()
	const locksPerSetup = 12
	f, random := newFixture(t), rand.New(rand.NewPCG(1, 3))
	pick := func(options ...string) string { return options[random.IntN(len(options))] }
	advised, compared := make(map[Advice]int), make(map[Fault]int)
	for _, setup := range setups {
		for range locksPerSetup {
			typed := fmt.Sprintf("setup=%s ttl=%s work=%s watchdog=%s fencing=%s down_after=%s replicas=%s", setup,
				pick("1", "3", "10", "30", "1min", "5min", "20min", "1h", "24h"), pick("200ms", "2", "8", "30", "90", "10min"),
				pick("off", "off", "on"), pick("off", "off", "on"), pick("5", "15", "30"), pick("1", "2"))
			s := f.setup(typed)
			c := f.conclude(typed, s, compared)
			advised[c.Advice]++
			if !fits(c) {
				s = f.press(s, c)
				after := f.conclude(typed, s, compared)
				if !fits(after) {
					t.Errorf("%s: %+v leads to %+v", typed, c, after)
				}
				c = after
			}

			if c.Fencing != (c.Broken > 0 && !s.fenced()) {
				t.Errorf("%s: got %+v, want an offer of fencing for exactly the broken locks without it", typed, c)
			}
			if c.Fencing {
				s = f.press(s, c)
				if after := f.conclude(typed, s, compared); !fits(after) || after.Broken >= c.Broken {
					t.Errorf("%s: %+v leads to %+v, want fewer broken rows", typed, c, after)
				}
			}
			if !f.keepsSelling(s) {
				t.Errorf("%s: the shop does not sell after %+v", typed, c)
			}
		}
	}
	if len(advised) < 4 || len(compared) < len(faultNumbers) {
		t.Errorf("the locks reached only %v, and the numbers of %v", advised, compared)
	}
}
