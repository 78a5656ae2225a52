// The browser client only displays hashes, so its build leaves out crypto/sha256.

//go:build !viewer

package trace

import (
	"crypto/sha256"
	"encoding/hex"
	"hash"
)

// Hasher computes a run's hash event by event.
type Hasher struct {
	enc Encoder
	sum hash.Hash
	buf []byte
}

// Add hashes the next event. The caller must not pass the End event, which carries the
// hash.
func (h *Hasher) Add(e *Event) {
	if h.sum == nil {
		h.sum = sha256.New()
	}
	h.buf = h.enc.append(h.buf[:0], e, true)
	h.sum.Write(h.buf)
}

// Sum returns the first 16 bytes of the SHA-256 of all events added, in hex.
func (h *Hasher) Sum() string {
	if h.sum == nil {
		h.sum = sha256.New()
	}
	return hex.EncodeToString(h.sum.Sum(nil)[:16])
}

// Reset prepares h for a new run.
func (h *Hasher) Reset() {
	h.enc.Reset()
	if h.sum != nil {
		h.sum.Reset()
	}
}

// Hash returns the hash of a whole run's events.
func Hash(events []Event) string {
	var h Hasher
	for i := range events {
		if events[i].Kind != End {
			h.Add(&events[i])
		}
	}
	return h.Sum()
}
