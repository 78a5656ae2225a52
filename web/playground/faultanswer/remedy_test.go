package faultanswer_test

import (
	"strings"
	"testing"

	"lockstep/server/testing/coursetest"
	"lockstep/web/playground/faultanswer"
	"lockstep/web/text/verdict"
)

const shortShop = "; clients.A.repeat.until=20s; clients.B.repeat.until=20s"

func TestAnswerNamesTheRemedyThatPreventedDamage(t *testing.T) {
	const (
		sentinel = "sentinel; cluster.replicated.replicas=2; cluster.replicated.lag=200ms"
		wait     = "lock.wait={replicas: 1, timeout: 1s}"
		cut      = "{at: 0s, partition: {cut: [[A, n1, s1], [B, n2, n3, s2, s3]]}}"
		split    = sentinel + "; clients.A.start=4s; clients.B.start=5s; faults=[" + cut
		restart  = "{at: 1s, crash: {node: n1, data: policy, restart: 100ms}}"
	)
	v := newVisit(t)
	for _, c := range []struct{ settings, remedy, want string }{
		{"single; faults=[" + restart + "]", "cluster.single.persistence=always", "Redis came back with A’s key, because every write is synced"},
		{"redlock; faults=[{at: 0s, partition: {cut: [[A], [n4, n5]]}}, " + restart + "]", "cluster.persistence=always", "n1 came back with A’s key, because"},
		{sentinel + "; faults=[{when: {kind: hold, who: A}, crash: {node: n1}}]", wait, "WAIT held A back"},
		{sentinel + "; faults=[{at: 100ms, crash: {node: n1}}]", wait, "WAIT did not confirm A’s key"},
		{split + "]", wait, "WAIT did not confirm A’s key on the old primary n1"},
		{split + ", {at: 10s, heal: all}]", wait, "WAIT did not confirm A’s key on the old primary n1"},
		{split + "]", "cluster.replicated.min_replicas_to_write=1; cluster.replicated.min_replicas_max_lag=2s", "min-replicas-to-write kept it from granting A"},
	} {
		if !v.open(c.settings + shortShop).broken() {
			t.Errorf("%s needs no remedy", c.settings)
		}
		if x, _ := v.open(c.settings + shortShop + "; " + c.remedy).answer(); x.Class != faultanswer.Protected || !strings.Contains(x.Reason, c.want) {
			t.Errorf("%s; %s: %+v", c.settings, c.remedy, x)
		}
	}
	if x, _ := v.open("redlock; cluster.persistence=always; faults=[" + restart + "]" + shortShop).answer(); !strings.Contains(x.Reason, "are a majority") {
		t.Errorf("a quorum that needed no fsync: %+v", x)
	}
}

func TestDamageDespiteFencingSaysWhy(t *testing.T) {
	v, en := newVisit(t), coursetest.Phrases(t, "en")
	for _, c := range []struct{ settings, want string }{
		{"numbered-writer; clients.B.work.takes=5s; clients.B.work.write_at=5s", "B’s read carried no token: A wrote with token 32 before the guard had seen 33"},
		{"single; lock.fence=redis; resources.stock.guard=fencing; faults=[{at: 1s, pause: {client: A, for: 6s}}]" + shortShop, "B’s read carried no token"},
		{"numbered-writer; faults.2={when: {kind: send, who: n1, node: A}, pause: {client: A, for: 11s}}", "A drew 33 in a separate request, after B drew 32"},
		{"numbered-writer; faults.2={at: 5s, crash: {node: n1, restart: 1s}}", "counter went back: B drew 1 after the stale holder A had drawn 32"},
	} {
		events := v.open(c.settings).events
		judged := verdict.Judge(en, events)
		if x := faultanswer.OrVerdict(en, events, judged); !strings.Contains(x.Reason, c.want) || !strings.Contains(judged.Why, c.want) || x.Hint == "shop.hint.fence" {
			t.Errorf("%s:\n answer: %+v\nverdict: %s", c.settings, x, judged.Why)
		}
		if v.open(c.settings + "; lock.fence_on_read=true").broken() {
			t.Errorf("%s: a token on reads does not help", c.settings)
		}
	}
}
