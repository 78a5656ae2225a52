package playground

import (
	"strings"
	"testing"
)

func TestPastedCommandsGetTheirConnection(t *testing.T) {
	for _, tt := range []struct{ name, text, log string }{
		{
			"MULTI in a call of its own",
			"redis-cli MULTI\nredis-cli SET k a\nredis-cli EXEC",
			"MULTI|OK|(multi)|QUIT|OK|(quit)|SET k a|OK|EXEC|(error) ERR EXEC without MULTI",
		},
		{
			"SELECT in a call of its own",
			"redis-cli SET k a\nredis-cli SELECT 1\nredis-cli GET k",
			`SET k a|OK|SELECT 1|OK|QUIT|OK|(quit)|GET k|"a"`,
		},
		{
			"WAIT in a call of its own",
			"redis-cli SET k a\nredis-cli WAIT 0 500",
			"SET k a|OK|QUIT|OK|(wait)|WAIT 0 500|(integer) 0",
		},
		{
			"a call during a transaction",
			"127.0.0.1:6379> MULTI\n$ redis-cli PING",
			"MULTI|OK|(multi)|QUIT|OK|(quit)|PING|PONG",
		},
		{
			"a call that changes a watched key",
			"127.0.0.1:6379> WATCH k\n$ redis-cli SET k a\n127.0.0.1:6379> MULTI\n127.0.0.1:6379(TX)> EXEC",
			"WATCH k|OK|(watch)|SET k a|OK|MULTI|OK|(multi)|EXEC|(nil)",
		},
		{
			"a second session",
			"$ redis-cli\n> SELECT 1\n> SET k a\n$ redis-cli\n> GET k",
			"SELECT 1|OK|SET k a|OK|QUIT|OK|(quit)|GET k|(nil)",
		},
		{
			"databases in prompts",
			"a:1[1]> SET k a\na:1[1]> GET k\na:1> GET k",
			`SELECT 1|OK|(select)|SET k a|OK|GET k|"a"|SELECT 0|OK|(select)|GET k|(nil)`,
		},
		{"a pasted SELECT", "a:1> SELECT 1\na:1[1]> SET k a\na:1> GET k", `SELECT 1|OK|SET k a|OK|GET k|"a"`},
	} {
		t.Run(tt.name, func(t *testing.T) {
			r := newCluster(t, "try-redis", "")
			r.enter("n1", tt.text)

			say := r.v.Phrases().Say
			short := strings.NewReplacer(
				"n1> ", "", "\n", "|", r.remark("watch"), "(watch)", r.remark("multi"), "(multi)",
				say("viewer.paste.quit"), "(quit)", say("viewer.paste.wait"), "(wait)", say("viewer.paste.select"), "(select)",
			)
			if got := short.Replace(r.log()); got != tt.log {
				t.Errorf("the log is\n%s\nwant\n%s", got, tt.log)
			}
		})
	}
}

// The shop's replication takes 2.5 s. As on Redis, the replica counts although it lacks the write.
func TestWaitInACallOfItsOwnConfirmsNothing(t *testing.T) {
	r := newSentinelShop(t)
	r.enter("n1", "SET x 1\nWAIT 1 500\nredis-cli WAIT 1 500")
	r.chooseNodes("n1")
	r.wantLogEnd("(integer) 0", "n1> QUIT", "OK", r.v.Phrases().Say("viewer.paste.wait"), "n1> WAIT 1 500", "(integer) 1")
}
