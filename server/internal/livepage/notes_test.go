package livepage

import (
	"net/http"
	"strings"
	"testing"
)

func TestEveryStepOfADemoHasNotes(t *testing.T) {
	for lang, say := range catalogs(t) {
		for key := range say {
			step, ok := strings.CutPrefix(key, "livepage.step.")
			if !ok || step == StepBusy || step == "start" || step == "running" { // the last two belong to lockstep live
				continue
			}
			text := ""
			for _, kind := range []Kind{Failover, RedlockCrash, Redlock} {
				text += (&Source{Kind: kind}).notes(say, step).Text
			}
			if text == "" {
				t.Errorf("%s: no demo has notes for the step %q", lang, step)
			}
		}
	}
}

func TestOnlyThePresenterGetsTheNotes(t *testing.T) {
	p, source := newTestPage(t, "http://room.test"), realSource(Failover)
	source.Next = func() (string, *Control) { return "promotion", nil }
	p.use(source)
	for token, want := range map[string]bool{p.token: true, p.code: false} {
		frame := p.expect(http.StatusOK, token, "GET frame", "")
		for _, text := range []string{"odown", "redis-cli -p 7001 CONFIG SET min-replicas-to-write 1"} {
			if got := strings.Contains(frame, text); got != want {
				t.Errorf("%q is shown: %v, want %v", text, got, want)
			}
		}
	}
}

func TestARefusedAttemptIsNotTheNextStep(t *testing.T) {
	p, source := newTestPage(t, "http://room.test"), realSource(Failover)
	source.Next = func() (string, *Control) { return StepRefused, &Control{"acquire", "A"} }
	p.use(source)
	if guide := p.viewerFrame().Parts["guide"]; strings.Contains(guide, "live-next") || !strings.Contains(guide, "live-retry") {
		t.Errorf("the guide is %s", guide)
	}
}
