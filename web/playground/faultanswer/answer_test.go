package faultanswer_test

import (
	"slices"
	"strings"
	"testing"

	"lockstep/server/testing/coursetest"
	"lockstep/sim/trace"
	"lockstep/web/playground/faultanswer"
	"lockstep/web/text/verdict"
)

func TestAnswers(t *testing.T) {
	const (
		safe     = "protected: No damage. "
		lucky    = "lucky: No damage this time. "
		stopped  = "stopped: Nobody can acquire the lock. "
		noQuorum = "3 of 5 nodes are down, and the lock needs 3 that are up."
		oversold = "damaged: An item is sold twice. "
		paused   = "A’s lock expired during its pause, "
		rival    = "so B acquired the lock too."
		both     = "so B acquired the lock too, and both wrote."
	)
	v := newVisit(t)
	for _, c := range []struct {
		settings, taps string
		at             trace.Kind
		hint, want     string
	}{
		{"single", "client:B@1s", trace.Fault, "harmless", lucky + "B held no lock when it paused."},
		{"sentinel", "node:s1@1s node:s2@2s", trace.Fault, "harmless", safe + "s2 is a sentinel, which stores no locks, and n1 still grants the lock. No failover can happen now."},
		{"sentinel", "node:s1@1s node:s2@2s node:s3@3s", trace.Fault, "harmless", safe + "Every sentinel is down, but connected clients keep using n1. No failover can happen now."},
		{"sentinel", "link:n1>n2@1s", trace.Fault, "harmless", safe + "The replica only keeps a copy, and n1 still grants the lock. No replica gets copies now."},
		{"redlock", "node:n1@1s", trace.Decide, "harmless", safe + "4 of 5 nodes still have A’s key, and 3 are a majority."},
		{"single; watchdog", "resource:stock@1s", trace.Decide, "harmless", safe + "A’s work outlasts the TTL, but its watchdog keeps renewing the lock. B must wait for as long as that work lasts."},
		{"single; watchdog", "resource:stock@1s client:A@3.5s client:A@4s", trace.Write, "harmless", lucky + "A’s watchdog was interrupted, but its renewals lasted long enough."},
		{"single; faults=[{at: 1s, crash: {client: A}}]", "", trace.Hold, "harmless", safe + "A crashed before it wrote. The TTL freed its lock, so B could acquire it. That cost B 4 s."},
		{"single", "link:A>*@1.3s link:A>*@2.2s", trace.Heal, "harmless", safe + "A was back before its lock expired."},
		{"single", "link:B>*@1.3s link:B>*@2.2s", trace.Heal, "harmless", safe + "B is back, and can ask for the lock again."},
		{"sentinel; cluster.replicated.min_replicas_to_write=1", "node:n2@3s node:n2@33s", trace.Hold, "harmless", "protected: The lock works again. For 30 s, n1 had too few replicas to grant the lock."},
		{"single; faults=[{at: 0s, slow: {link: [B, n1], by: 200ms}}]", "node:n1@20s node:n1@21s", trace.Heal, "harmless", "lucky: B is locked out, but the data is intact. B left an orphaned key on n1."},
		{"single", "link:A>*@1s", trace.Exec, "reconnect A", lucky + "A finished before its lock expired. A cannot release its lock, so B must wait."},
		{"sentinel", "node:n1@2.7s", trace.Exec, "harmless", lucky + "n2 took over with A’s key, which had been copied in time. A’s release never reached n2, so B must wait for the TTL."},
		{"single", "link:B>*@1s client:A@2s", trace.Write, "reconnect B", "lucky: B is locked out, but the data is intact. " + paused + "but B was cut off from Redis."},
		{"single; lock.stop_at_validity=true", "client:A@1s", trace.Leave, "tap.hint", lucky + paused + "so B acquired the lock too, but A checked its lock and stopped."},
		{"single; fencing", "client:A@1s", trace.Write, "fenced", safe + paused + "so B acquired the lock too, but fencing rejected A’s old token."},
		{"single; fencing", "resource:stock@1.7s client:B@7s resource:stock@13.1s", trace.Write, "fenced", safe + "B’s lock expired during its pause, so A acquired the lock too, but fencing rejected B’s old token."},
		{"fast-clocks", "client:A@50ms", trace.Leave, "", lucky + paused + "so B acquired the lock too, but A checked its lock and stopped. The customer pays once."},
		{
			"scenario redlock", "client:A@100ms", trace.Leave, "",
			"lucky: The invoice is unpaid, so the job must run again. " + paused + "so A stopped without writing. B never acquired the lock.",
		},

		{"sentinel", "node:n1@1s", trace.Violation, "fence", oversold + "n1 crashed before A’s key was copied to n2, " + both},
		{"sentinel", "node:n1@3s node:n1@7s node:n2@11s", trace.Violation, "fence", oversold + "n2 crashed before A’s key was copied to n1, " + both},
		{"single", "resource:stock@1s", trace.Violation, "watchdog", oversold + "A’s work outlasted the TTL, " + both},
		{"single", "node:n1@1s node:n1@2s", trace.Violation, "fence", oversold + "Redis restarted without A’s key, " + both},
		{"single; watchdog", "link:A>*@1s client:A@3.5s", trace.Violation, "fence", oversold + "A could not reach Redis, A paused, and A’s watchdog could not renew the lock, " + rival},
		{"single; watchdog", "link:A>*@1s resource:stock@1.5s", trace.Violation, "fence", oversold + "A could not reach Redis, A’s work was slow, and A’s watchdog could not renew the lock, " + rival},
		{"sentinel; watchdog", "node:n1@3.2s resource:stock@3.4s", trace.Violation, "fence", oversold + "n1 crashed, A’s work was slow, and A’s renewal was lost in the failover, " + rival},
		{
			"single; faults=[{at: 1s, slow: {link: [A, stock], by: 4s}}]", "", trace.Violation, "fence",
			oversold + "A’s link to stock was slow, and A’s lock was gone before its write arrived, " + rival,
		},
		{"sentinel", "node:n1@1s node:s1@15s", trace.Fault, "fence", "protected: The earlier damage remains. s1 is a sentinel, which stores no locks, and n2 still grants the lock. No further failover is possible."},

		{"sentinel", "node:s1@1s node:s2@2s node:n1@3s", trace.Decide, "restart", stopped + "n1 is down, and a failover needs 2 of the 3 sentinels, but 2 are down."},
		{"sentinel; cluster.replicated.quorum=3", "node:s1@1s node:n1@3s", trace.Decide, "restart", stopped + "n1 is down, and the remaining sentinels cannot reach their quorum."},
		{"sentinel; cluster={replicated: {replicas: 1, sentinels: 0}}", "node:n1@3s", trace.Decide, "restart", stopped + "n1 is down, and without sentinels nothing promotes a replica."},
		{"sentinel", "node:n1@3s node:n2@13s", trace.Decide, "restart", stopped + "n2 is down, and no replica is up to take over."},
		{"redlock", "node:n1@1s node:n2@2s node:n3@3s", trace.Decide, "restart", stopped + "3 of 5 nodes are down, and the lock needs 3 that are up."},
		{"single", "link:A>*@1s link:B>*@2s", trace.Decide, "heal", stopped + "A and B are cut off from Redis."},
		{
			"redlock-steps", "node:n1@500ms node:n2@600ms node:n3@700ms", trace.Write, "",
			"stopped: A acquired the lock, but now nobody can. " + noQuorum + " The customer has paid once. B gave up.",
		},
		{
			"redlock-steps", "node:n1@10ms node:n2@20ms node:n3@30ms", trace.Decide, "",
			stopped + noQuorum + " The invoice is unpaid. A and B gave up.",
		},
		{
			"redlock-steps; lock.retries=1000", "node:n1@10ms node:n2@20ms node:n3@30ms", trace.Decide, "",
			stopped + noQuorum + " The invoice is unpaid. A and B are left waiting.",
		},
		{"single", "node:n1@1s node:n1@9s", trace.Heal, "harmless", "lucky: The lock works again. Nobody was working under the lock when Redis came back."},
	} {
		v := v.open(c.settings).taps(c.taps)
		x, _ := v.answer()
		got, hint := x.Class+": "+x.Headline+" "+x.Reason, strings.TrimSpace(strings.TrimPrefix(x.Hint, "shop.hint.")+" "+x.HintWho)
		if at := v.events[x.Seq].Kind; got != c.want || at != c.at || hint != c.hint {
			t.Errorf("%s, %s:\n got %s (at %v, hint %s)\nwant %s (at %v, hint %s)", c.settings, c.taps, got, at, hint, c.want, c.at, c.hint)
		}
		if want := x.Class == faultanswer.Damaged || c.hint == "fenced"; x.Rests != want {
			t.Errorf("%s, %s: Rests is %t", c.settings, c.taps, x.Rests)
		}
	}
}

func TestTheVerdictExplainsWhatTheRuleDoesNotCover(t *testing.T) {
	v, en := newVisit(t), coursetest.Phrases(t, "en")
	for settings, hasCause := range map[string]bool{
		"consensus": false, "row-lock-paused": false, "reentrant": false, "stampede": true, "cluster-failover": true, "own-mutex": true,
		"commit-after-release; faults=[{at: 50ms, pause: {client: A, for: 60s}}]": true,
		"redlock-in-turn; faults=[{at: 300ms, crash: {node: n1}}]":                true,
		"single": false,
		"single; faults=[{at: 1s, slow: {link: [A, n1], by: 1ms}}]":                                  false,
		"sentinel; cluster.replicated.min_replicas_to_write=1; faults=[{at: 1s, crash: {node: n2}}]": true,
	} {
		events := v.open(settings).events
		judged := verdict.Judge(en, events)
		x := faultanswer.OrVerdict(en, events, judged)
		if x.Class != "" || x.Headline != judged.Headline || !strings.HasPrefix(x.Reason, judged.FirstCause()) || hasCause && judged.FirstCause() == "" || x.Seq < judged.Seq {
			t.Errorf("%s: %+v", settings, x)
		}
	}
}

func TestAnUnfinishedRunIsAnsweredOnlyOnceItIsDecided(t *testing.T) {
	open := newVisit(t).open("sentinel")
	whole := open.taps("node:n1@1s")
	damage, _ := whole.answer()
	for n := range damage.Seq { // the write, which is the event before, comes with its violation
		part := whole
		part.events = whole.events[:n]
		if x, ok := part.answer(); ok {
			t.Fatalf("after %d of %d events: %+v", n, damage.Seq, x)
		}
	}
	v := open.taps("node:s1@1s node:s2@2s node:n1@3s")
	v.events = v.events[:1+slices.IndexFunc(v.events, func(e *trace.Event) bool { return e.Kind == trace.Fault && e.Who == "n1" })]
	if x, _ := v.answer(); x.Class != faultanswer.Stopped {
		t.Errorf("at a crash without a majority of sentinels: %+v", x)
	}
}

func TestAPauseBeforeTheGrantArrivesIsNotHarmless(t *testing.T) {
	v := newVisit(t).open("single")
	grant := v.events[slices.IndexFunc(v.events, func(e *trace.Event) bool { return e.Kind == trace.Hold && e.Who == "B" })]
	v = v.tap("client:B", grant.T-1)
	v.run.Actions[0].For = 9600 * trace.Millisecond // B resumes between two of A's orders
	if x, _ := v.play().answer(); x.Class != faultanswer.Damaged || !strings.HasPrefix(x.Reason, "B’s lock expired during its pause") {
		t.Errorf("%+v", x)
	}
}
