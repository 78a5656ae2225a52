package playground

import (
	"fmt"
	"strings"
	"testing"

	"lockstep/web/playground/runtree"
)

func TestStoredRunsHaveNoPassword(t *testing.T) {
	for _, text := range []string{
		"AUTH hunter2",
		"127.0.0.1:6379> auth ana hunter2",
		"HELLO 3 AUTH ana hunter2",
		`MIGRATE db 6379 "" 0 5000 AUTH2 ana hunter2 KEYS a`,
		"ACL SETUSER ana on >hunter2 ~* +@all",
		"$ redis-cli config set requirepass hunter2",
		"MULTI\nCONFIG SET masterauth hunter2\nEXEC",
		"masterauth hunter2",
		"redis-cli -a hunter2 PING",
		"docker exec -e REDISCLI_AUTH=hunter2 db redis-cli --pass hunter2",
		"REDISCLI_AUTH=hunter2 redis-cli PING",
		"export REDISCLI_AUTH=hunter2",
		"ssh db redis-cli -a hunter2",
		"not connected> AUTH hunter2",
		"1. AUTH hunter2",
		"redis-cli -u redis://:hunter2@db:6379 PING",
		"redis-cli -h ana:hunter2@db PING",
		"redis-cli rediss://hunter2@db:6379",
		"redis://ana:hunter2@db:6379> PING",
		"REPLICAOF redis://:hunter2@db 6379",
		"SET url postgres://ana:hunter2@db/shop",
	} {
		t.Run(text+" at a question", func(t *testing.T) {
			r := newCluster(t, "try-sentinel", "")
			r.enter("n1", "redis-cli -p 7000 PING\n"+text)
			r.s.Leave()
			if stored := fmt.Sprint(r.page.session); strings.Contains(stored, "hunter2") {
				t.Errorf("the page stores %s, want no password", stored)
			}
		})
		t.Run(text, func(t *testing.T) {
			r := newCluster(t, "try-redis", "")
			r.enter("n1", text)
			r.s.Leave()

			shared, _, err := runtree.Parse(fragmentOf(r.page.address))
			if err != nil {
				t.Fatal(err)
			}
			stored := fmt.Sprint(currentBranch(shared).Run.Actions, shared.Addresses(), r.page.session)
			if strings.Contains(stored, "hunter2") {
				t.Errorf("the page stores %s, want no password", stored)
			}
		})
	}
}

func TestLogShowsWhatWasRedacted(t *testing.T) {
	r := newCluster(t, "try-redis", "")
	r.enter("n1", "AUTH hunter2\nSET page https://example.org/@ana")
	r.wantInLog("n1> AUTH (redacted)", "(error) ERR 'auth' is not available")
	r.wantLogEnd("n1> SET page https://example.org/@ana", "OK")
}
