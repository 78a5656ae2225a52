package lockpanel

import (
	"strconv"
	"strings"

	"lockstep/server/playground/lockterms"
	"lockstep/sim/trace"
	"lockstep/web/text/phrase"
)

// ConclusionText is the wording of a conclusion.
type ConclusionText struct {
	Title  string `json:"title"`
	Text   string `json:"text"`
	Button string `json:"button,omitempty"`

	Premise     string `json:"premise,omitempty"`     // what the conclusion assumes of the lock's code
	PremiseLink string `json:"premiseLink,omitempty"` // the words of Premise that lead to the checklist

	Closing string `json:"closing,omitempty"` // what no TTL prevents
	Link    string `json:"link,omitempty"`    // the words of Closing that lead to [DecisionLesson]
}

// DecisionLesson is the slug and the anchor of the questions that choose a protection.
const DecisionLesson = "do-you-need-redlock#decide"

// DescribeConclusion words the conclusion that was drawn from the rows. A number about a fault is
// that of a row, and its sentence is left out if no row has it.
func (s *Setup) DescribeConclusion(say phrase.Catalog, c *Conclusion, rows []Row) ConclusionText {
	pause := shortestPause(rows)
	wait := waitAfterCrash(rows)
	args := s.conclusionArgs(say, c, pause, wait)
	sentence := func(key string) string { return say.Say("conclusion."+key, args...) }

	t := ConclusionText{Title: sentence(string(c.Advice))}
	t.PremiseLink = say.Say("conclusion.checklist.link")
	t.Premise = say.Say("conclusion.checklist", "link", t.PremiseLink)

	var keys []string // of the sentences of the text
	switch c.Advice {
	case Keep, StillBreaks:
		keys = s.keepKeys(pause > 0, wait > 0)
		closing := "conclusion.closing"
		if s.checksTokens() {
			closing += ".fenced"
		}
		t.Link = say.Say(closing + ".link")
		t.Closing = say.Say(closing, "link", t.Link)
	case Longer:
		keys = s.longerKeys()
		t.Button = sentence("try")
	case AddWatchdog:
		keys = []string{"watchdog.why"}
		t.Button = sentence("try.watchdog")
	case RenewSooner:
		keys = []string{"renewal.why"}
		t.Button = sentence("try.renewal")
	case RaiseQuorum:
		keys = []string{"quorum.why"}
		t.Button = sentence("try.quorum")
	case Shorter:
		keys = []string{"shorter.unless"}
		t.Button = sentence("try")
		if wait == 0 {
			t.Title = sentence("shorter.unmeasured")
		}
	}
	if c.Advice == StillBreaks {
		keys = append([]string{"keep"}, keys...)
	}
	if c.Broken == 1 {
		t.Title = sentence("breaks.one")
	}
	if c.Fencing {
		t.Button = sentence("try.fencing")
	}
	if c.Renewal > 0 && c.TTL > 0 {
		keys = append(keys, "offer-renewal")
	}

	for _, key := range keys {
		t.Text = then(say, t.Text, sentence(key))
	}
	if unchecked := describeTooLong(say, rows); unchecked != "" {
		t.Text = then(say, t.Text, unchecked)
	}
	return t
}

// conclusionArgs returns the names and values of the placeholders in a conclusion's phrases.
func (s *Setup) conclusionArgs(say phrase.Catalog, c *Conclusion, pause, wait trace.Duration) []string {
	client := s.first()
	args := []string{
		"ttl", exactly(say, client.Lock.TTL),
		"offer", exactly(say, c.TTL),
		"renewal", exactly(say, c.Renewal),
		"fitting", exactly(say, roundOffer(worksPerOffer*client.Job.Takes)),
		"margin", about(say, s.margin()),
		"pause", about(say, pause),
		"wait", about(say, wait),
		"n", strconv.Itoa(c.Broken),
		"quorum", strconv.Itoa(client.Lock.Quorum),
		"nodes", strconv.Itoa(len(client.Lock.Nodes)),
		"majority", strconv.Itoa(s.majority()),
	}
	for i := range args {
		args[i] = strings.ReplaceAll(args[i], " ", "\u00a0") // a number stays with its unit
	}
	return args
}

// describeTooLong names the rows that were too long to simulate, or returns "".
func describeTooLong(say phrase.Catalog, rows []Row) string {
	var titles []string
	for _, r := range rows {
		if r.refusesSetup() {
			return say.Say("conclusion.unchecked")
		}
		if r.Reason == reasonLimit {
			titles = append(titles, say.Say("conclusion.unchecked.row", "title", lockterms.FaultName(say, string(r.Fault))))
		}
	}
	if titles == nil {
		return ""
	}
	return say.Say("conclusion.unchecked.rows", "rows", strings.Join(titles, say.Say("list.comma")))
}

func (s *Setup) keepKeys(hasPause, hasCrash bool) (keys []string) {
	if s.renews() {
		if hasPause {
			keys = append(keys, "keep.blocked-loop")
		}
		return append(keys, "keep.renewals")
	}
	if hasCrash {
		keys = append(keys, "keep.crash")
	}
	if hasCrash && s.first().Job.Takes >= longWork {
		keys = append(keys, "keep.watchdog")
	}
	return append(keys, "keep.timeout")
}

func (s *Setup) longerKeys() []string {
	reason := "longer.margin"
	switch {
	case s.expiresInFailover():
		reason = "longer.failover"
	case s.margin() < 0:
		reason = "longer.outlasted"
	case s.margin() == 0:
		reason = "longer.no-margin"
	}
	if s.renews() {
		return []string{reason}
	}
	return []string{reason, "longer.timeout"}
}

// shortestPause returns the edge of the pause row, or 0 if it shows none.
func shortestPause(rows []Row) trace.Duration {
	for _, r := range rows {
		if r.Fault == Pause && r.State == Breaks && !r.Inexact {
			return r.Length
		}
	}
	return 0
}

// waitAfterCrash returns how long others wait once the holder has crashed, or 0 if no row shows that.
func waitAfterCrash(rows []Row) trace.Duration {
	for _, r := range rows {
		if r.Fault == Dead && r.Wait.Checked && !r.Wait.Open {
			return r.Wait.Length
		}
	}
	return 0
}
