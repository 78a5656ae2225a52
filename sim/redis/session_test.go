package redis_test

import (
	"strconv"
	"strings"
	"testing"

	"lockstep/sim/redis/resp"
)

func TestSessionLimits(t *testing.T) {
	for _, command := range []string{"WATCH", "SUBSCRIBE", "PSUBSCRIBE", "ECHO"} {
		s := newNode(t, "n1").Connect()
		if command == "ECHO" {
			s.Exec(0, []string{"MULTI"})
		}
		var last resp.Reply
		for i := range 2000 {
			last = s.Exec(0, []string{command, strconv.Itoa(i)}).Reply
		}
		if !strings.Contains(last.Text, "sandbox limit") {
			t.Errorf("the 2000th %s returned %v", command, last)
		}
	}
}
