package paramerror

import (
	"strings"
	"testing"

	"lockstep/web/text/phrase"
)

// Each kind of parameter error has a phrase, and supplies all of its placeholders.
func TestEveryKindOfErrorIsLocalized(t *testing.T) {
	library, phrases := loadContent(t)
	for _, tt := range []struct {
		key, scenario string
		params        []string
	}{
		{"apart", "failover", []string{"lock.kind", "redlock"}},
		{"atomic-fence", "redlock", []string{"lock.fence", "atomic"}},
		{"cluster-size", "cluster-failover", []string{"cluster.sharded", "9"}},
		{"copies", "first-lock", []string{"lock.wait", "{replicas: 1, timeout: 1s}"}},
		{"duration", "redlock", []string{"clients.A.work.takes", "soon"}},
		{"keep-both", "cron-twice", []string{"lock.per_tick", "true", "lock.min_hold", "1s"}},
		{"keep-cron", "first-lock", []string{"lock.per_tick", "true"}},
		{"keep-kind", "setnx-crash", []string{"lock.min_hold", "1s", "lock.kind", "setnx"}},
		{"latency", "redlock", []string{"network.latency", "5"}},
		{"least", "redlock", []string{"lock.ttl", "5us"}},
		{"loss", "redlock", []string{"network.loss", "much"}},
		{"most", "redlock", []string{"lock.ttl", "900000h"}},
		{"multi-fence", "opposite-orders", []string{"lock.fence", "redis"}},
		{"multi-key", "opposite-orders", []string{"lock.kind", "setnx-expire"}},
		{"nobody", "redlock", []string{"lock.nodes", "[n1, n7]"}},
		{"none", "redlock", []string{"faults", "[{at: 1s, crash: {sentinel: s1}}]"}},
		{"numbers", "first-lock", []string{"lock", "{kind: fencing, fence: none}"}},
		{"of-ttl", "redlock", []string{"lock.watchdog", "ttl-20s"}},
		{"one-node", "redlock", []string{"lock.kind", "token", "lock.nodes", "[n1, n2]"}},
		{"part", "redlock", []string{"lock.watchdog", "ttl/0"}},
		{"provider-fence", "provider-fenced", []string{"lock.fence", "resource"}},
		{"provider-guard", "provider-fenced", []string{"resources.card-42.guard", "compare-and-set"}},
		{"quorum", "first-lock", []string{"cluster", "{replicated: {replicas: 1, sentinels: 0, quorum: 1}}"}},
		{"reversed", "redlock", []string{"network.latency", "4ms..1ms"}},
		{"row-key", "row-lock-crash", []string{"lock.key", "k"}},
		{"share", "redlock", []string{"lock.drift", "2"}},
		{"stock-guard", "first-lock", []string{"resources.invoice-42.guard", "conditional-update"}},
		{"time-limit", "redlock", []string{"clients.A.work.takes", "49h"}},
		{"times", "redlock", []string{"lock.retries", "many"}},
		{"unknown", "redlock", []string{"lok.ttl", "1s"}},
		{"watchdog", "redlock", []string{"lock.watchdog", "1h"}},
		{"whole", "redlock", []string{"cluster.independent", "many"}},
		{"word", "redlock", []string{"lock.kind", "mutex"}},
	} {
		t.Run(tt.key, func(t *testing.T) {
			e := inputError(t, library, tt.scenario, tt.params...)
			if e.Wrong == nil || e.Wrong.Key != tt.key {
				t.Fatalf("got %v (%+v), want an error of kind %s", e, e.Wrong, tt.key)
			}
			for lang, c := range phrases {
				if !c.Has("input." + tt.key) {
					t.Errorf("%s: missing phrase input.%s", lang, tt.key)
				}
				message := Say(c, e)
				for _, name := range phrase.Placeholders(c["input."+tt.key]) {
					if strings.Contains(message, "{"+name+"}") {
						t.Errorf("%s: unfilled placeholder {%s} in %q", lang, name, message)
					}
				}
			}
		})
	}
}
