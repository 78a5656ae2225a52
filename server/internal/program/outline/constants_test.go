package outline

import (
	"testing"
	"time"
)

func TestSecondsAsMilliseconds(t *testing.T) {
	for source, want := range map[string]int{
		"const TTL = 2 * 60 * 60; // 2 hours":         1,
		"// Lasts two hours.\r\nconst TTL = 7_200":    2,
		"const TTL = 7200 // 锁两个小时":                   1,
		"const TTL = 7200 // 120 minit":               1,
		"const TTL = 7200 // seconds":                 1,
		"const TTL: Seconds = 7200":                   1,
		"const TWO_HOURS: number = 2 * 3600":          1,
		"const ttl = Number(env.TTL_SECONDS ?? 7200)": 1,
		"const ttl = parseInt(env.TTL_SEC || '7200')": 1,
		"f({ ttlSeconds: 7200 })":                     1,

		"const TTL = 7200; // the lock's TTL":       0,
		"const TTL = 7200; // 7.2 s, not 2 hours":   0,
		"const TTL = 7200; // a few seconds":        0,
		"const CACHE = 7200 * SECOND; // 2 hours":   0,
		"const CACHE = SECOND * 7200; // 2 hours":   0,
		"const CACHE_SECONDS = 7200, TTL_MS = 7200": 0,
		"const a = 1; // 2 hours\nconst TTL = 7200": 0,
		"7200 *": 0,
	} {
		if got, _ := Misread(source, 7200*time.Millisecond); got != want {
			t.Errorf("%q: got line %d, want %d", source, got, want)
		}
	}
}

func TestMillisecondsAsSeconds(t *testing.T) {
	for source, want := range map[string]time.Duration{
		"const LOCK_TTL_MS = 500":         500 * time.Millisecond,
		"const lease = 500 // ms":         500 * time.Millisecond,
		"const RETRY_MS = 500, TTL = 500": 0,
		"const renewMs = ttlMs - 500":     0,
		"await sleep(500) // 500 ms":      0,
	} {
		if _, got := Misread(source, 500*time.Second); got != want {
			t.Errorf("%q: got %v, want %v", source, got, want)
		}
	}
}
