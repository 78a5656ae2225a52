package playground

import (
	"testing"

	"lockstep/web/playground/tap"
)

const askForPrimary = "SENTINEL get-master-addr-by-name mymaster"

func TestAddressKeepsItsSentinel(t *testing.T) {
	r := newCluster(t, "try-sentinel", "")
	r.pasteWith("redis-cli -p 5000 "+askForPrimary+"\n127.0.0.1:5001> ROLE", "s1 sentinel", "s3 sentinel")
	r.wantLog("s1> "+askForPrimary, `1) "n1"`, `2) "6379"`, "s3> ROLE", `1) "sentinel"`, `2) 1) "mymaster"`)

	r = r.reopened()
	r.wantAddresses("s1 :5000 s3 :5001")
	r.pasteWith("127.0.0.1:5001> PING")
	r.wantLogEnd("s3> PING", "PONG")
}

func TestAddressInASentinelsReplyNeedsNoQuestion(t *testing.T) {
	r := newCluster(t, "try-sentinel", "")
	r.enter("s1", "SENTINEL replicas mymaster\nSENTINEL sentinels mymaster")
	r.wantInLog(`    2) "n2:6379"`)
	r.wantInLog(`    4) "s2"`, `    5) "port"`, `    6) "26379"`)

	r.pasteWith("redis-cli -h n2 -p 6379 PING\ns2:26379> PING")
	r.wantLogEnd("n2> PING", "PONG", "s2> PING", "PONG")
}

func TestPromptStaysAtASentinelThroughItsFailover(t *testing.T) {
	for name, connect := range map[string]func(*harness){
		"redis-cli": func(r *harness) { r.enterAtPrompt("redis-cli -p 26379") },
		"the menu":  func(r *harness) { r.view.value[ConsoleNode] = "s1" },
	} {
		t.Run(name, func(t *testing.T) {
			r := newCluster(t, "try-sentinel", "")
			connect(r)
			r.enterAtPrompt("INFO sentinel", "SENTINEL failover mymaster\nSENTINEL failover mymaster")
			r.idle(30)
			r.enterAtPrompt(askForPrimary)
			r.wantInLog("s1> INFO sentinel", "# Sentinel")
			r.wantInLog("s1> SENTINEL failover mymaster", "OK")
			r.wantInLog("s1> SENTINEL failover mymaster", "(error) INPROG Failover already in progress")
			r.wantLogEnd("s1> "+askForPrimary, `1) "n2"`, `2) "6379"`)
		})
	}
}

func TestChosenNodeStaysThroughAFailover(t *testing.T) {
	for _, node := range []string{"s1", "n1", tap.EveryNode} {
		r := newCluster(t, "try-sentinel", "")
		r.press("tap", "node:n1")
		r.view.value[ConsoleNode] = node
		r.press("console-node", node)
		r.idle(30)
		r.wantInLog("n2 takes over")
		if got := r.view.value[ConsoleNode]; got != node {
			t.Errorf("the menu shows %s, want %s", got, node)
		}
	}
}

func TestCommandToAllNodesSkipsTheSentinels(t *testing.T) {
	r := newCluster(t, "try-sentinel", "")
	r.enter(tap.EveryNode, "PING")
	r.wantLog("all> PING", "n1: PONG", "n2: PONG")
}

func TestSentinelsOfARunWithClientsAnswer(t *testing.T) {
	r := newSentinelShop(t)
	r.enter("s2", askForPrimary)
	r.wantInLog("s2> "+askForPrimary, `1) "n1"`)
}
