package model

import (
	"net/http"
	"strings"
	"testing"
	"time"
)

// from sets a request's address and, unless browser is empty, a cookie made of that hex digit.
func from(address, browser string) func(*http.Request) {
	return func(r *http.Request) {
		r.RemoteAddr = address + ":1"
		if browser != "" {
			r.AddCookie(&http.Cookie{Name: "lockstep-person", Value: strings.Repeat(browser, 32)})
		}
	}
}

func smallQuotas(c *Config) { c.LearnerLimit, c.AddressLimit, c.SiteLimit = 1, 3, 4 }

func checkQuotas(t *testing.T, servers ...*fixture) {
	const school, home = "192.0.2.1", "192.0.2.2"
	for i, step := range []struct {
		address, browser string
		want             result
	}{
		{school, "a", resultOK},
		{school, "a", resultLearnerLimit},
		{home, "a", resultLearnerLimit},
		{school, "b", resultOK},
		{school, "", resultOK},
		{school, "", resultAddressLimit},
		{school, "c", resultAddressLimit},
		{home, "c", resultOK}, // the rejected request did not count
		{home, "d", resultSiteLimit},
	} {
		a := servers[i%len(servers)].ask(about("late-charge"), from(step.address, step.browser))
		if a.result != step.want || step.want != resultOK && (a.Code != 429 || a.Text != "" || !strings.Contains(a.Notice, "UTC")) {
			t.Errorf("step %d: got %d %s, want %s", i, a.Code, a.Body, step.want)
		}
	}
}

func TestQuotas(t *testing.T) { checkQuotas(t, start(t, says("Yes"), smallQuotas)) }

func TestConcurrencyLimit(t *testing.T) {
	f := start(t, says("Yes"), smallQuotas)
	release := must(f.limits.slots.Acquire(t.Context()))
	f.config.Timeout = 20 * time.Millisecond
	if a := f.ask(about("late-charge"), from("192.0.2.1", "a")); a.result != resultBusy {
		t.Errorf("with no free slot: got %s", a.result)
	}
	f.config.Timeout = time.Minute
	time.AfterFunc(50*time.Millisecond, release)
	if a := f.ask(about("late-charge"), from("192.0.2.1", "a")); a.result != resultOK {
		t.Errorf("after waiting for a slot: got %s", a.result)
	}
}

func TestRejectedRequestsUseNoQuota(t *testing.T) {
	f := start(t, says("Yes"), func(c *Config) { c.SiteLimit = 1 })
	for name, edit := range map[string]func(*request){
		"solution before a hint": func(r *request) { r.Solution = true },
		"bad link":               func(r *request) { r.Run = "?" },
		"large body":             func(r *request) { r.History = []turn{{Answer: strings.Repeat("a", maxRequest)}} },
	} {
		req := about("late-charge")
		edit(&req)
		if a := f.ask(req); a.Code != http.StatusBadRequest || a.result != resultInvalid {
			t.Errorf("%s: got %d %s", name, a.Code, a.Body)
		}
	}
	if a := f.ask(about("late-charge")); a.result != resultOK {
		t.Errorf("got %s", a.result)
	}
}

func TestTheModelGetsOnlyTheStartOfALongQuestion(t *testing.T) {
	f := start(t, says("Yes"))
	req := about("late-charge")
	req.Question = strings.Repeat("x", 20_000)
	if a := f.ask(req); a.result != resultOK {
		t.Fatalf("got %s, want %s", a.result, resultOK)
	}

	want := "Question: " + strings.Repeat("x", 500) + "\n"
	if got := f.upstream.Requests()[0].Prompt(); !strings.Contains(got, want) {
		t.Errorf("the prompt is %q, want it to have %q", got, want)
	}
}

func TestUncountedRequestsAreRateLimited(t *testing.T) {
	f := start(t, says("Yes"))
	for range 2 * requestRate.Burst {
		if f.ask(request{Solution: true}).result == resultBusy {
			return
		}
	}
	t.Error("no request was rate limited")
}

func TestFailedConnectionsUseNoQuota(t *testing.T) {
	f := start(t, says("Yes"), func(c *Config) { c.SiteLimit, c.URL.Scheme = 1, "https" }) // the mock has no TLS
	for range 2 {
		if a := f.ask(about("late-charge")); a.result != resultError {
			t.Errorf("got %s", a.result)
		}
	}
}
