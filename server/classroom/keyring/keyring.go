// Package keyring keeps the keys of a browser's rooms and classes in its cookies.
//
// Each key has a cookie of its own, such as lockstep-room-K7M4QX. Every request carries all of them, and
// proxies reject large headers, so a browser keeps only the newest. A new key is therefore derived from
// its code and from one more cookie, the browser's secret. That opens the room or the class after its
// own cookie has gone. A key that came from a link, or from an earlier release, cannot be derived.
package keyring

import (
	"bytes"
	"cmp"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"net/http"
	"slices"
	"strings"

	"lockstep/server/classroom/room"
	"lockstep/server/connections/clientaddr"
)

// maxCookies is the number of cookies that a browser keeps of each kind. See [Kind.evicted] for the exception.
const maxCookies = 20

// yearSeconds is the lifetime of every cookie. It is renewed whenever the cookie is set.
const yearSeconds = 365 * 24 * 3600

// A Kind is a family of cookies, which are named by its prefix and a code.
type Kind struct {
	prefix   string
	sameSite http.SameSite
}

// The kinds of key.
var (
	Rooms   = Kind{"lockstep-room-", http.SameSiteStrictMode}
	Classes = Kind{"lockstep-class-", http.SameSiteLaxMode}
	Members = Kind{"lockstep-member-", http.SameSiteLaxMode} // learners' tokens, which are never derived
)

// An Entry is a key that has its own cookie. Its code is as the browser sent it, and may be malformed.
type Entry struct {
	Code room.Code
	Key  string
}

// Cookie returns the cookie that holds a key. Set secure if the browser used TLS.
func (k Kind) Cookie(code room.Code, key string, secure bool) *http.Cookie {
	return newCookie(k.prefix+string(code), key, secure, k.sameSite)
}

// Key returns the browser's key for a code: that of its cookie, or else the one that its secret gives.
// It is "" if the browser has neither. The caller must check that the key is right.
func (k Kind) Key(r *http.Request, code room.Code) string {
	if c, err := r.Cookie(k.prefix + string(code)); err == nil {
		return c.Value
	}
	if secret := secretOf(r); secret != "" {
		return k.derive(secret, code)
	}
	return ""
}

// Has reports whether the browser has the cookie of a code.
func (k Kind) Has(r *http.Request, code room.Code) bool {
	_, err := r.Cookie(k.prefix + string(code))
	return err == nil
}

// NewKey returns the key for a new room or class. It is random unless r has been through [WithSecret].
func (k Kind) NewKey(r *http.Request, code room.Code) string {
	return k.derive(cmp.Or(secretOf(r), rand.Text()), code)
}

// List returns the keys that have their own cookies, oldest first.
func (k Kind) List(r *http.Request) []Entry {
	return newest(k.all(r), maxCookies+1)
}

// Keep gives the browser the cookie of a key, renews its secret, and expires the cookies beyond the limit.
func (k Kind) Keep(w http.ResponseWriter, r *http.Request, code room.Code, key string) {
	secure := clientaddr.Secure(r)
	http.SetCookie(w, k.Cookie(code, key, secure))
	if secret := secretOf(r); secret != "" {
		http.SetCookie(w, newCookie(secretName(r), secret, secure, http.SameSiteLaxMode))
	}

	for _, e := range newest(k.evicted(r, Entry{code, key}), maxCookies) { // proxies limit response headers too
		k.Drop(w, e.Code)
	}
}

// Drop expires the cookie of a code. The browser may still be able to derive the key.
func (k Kind) Drop(w http.ResponseWriter, code room.Code) {
	Expire(w, k.prefix+string(code))
}

// IsOwnersCookie reports whether a cookie holds the key of a room or a class, or the secret that gives such keys.
func IsOwnersCookie(name string) bool {
	isSecret := name == secretCookie || name == hostPrefix+secretCookie
	return isSecret || strings.HasPrefix(name, Rooms.prefix) || strings.HasPrefix(name, Classes.prefix)
}

// Expire deletes a cookie whose path is /.
func Expire(w http.ResponseWriter, name string) {
	http.SetCookie(w, &http.Cookie{Name: name, Path: "/", MaxAge: -1, Secure: strings.HasPrefix(name, hostPrefix)})
}

// evicted returns the cookies that must make room for another. Derived keys go first, because the browser
// loses nothing with them. A derived key never displaces one that cannot be derived, so a browser that
// is full of those has one cookie more than the limit.
func (k Kind) evicted(r *http.Request, added Entry) []Entry {
	var derived, others []Entry
	for _, e := range k.all(r) {
		switch {
		case e.Code == added.Code:
			continue
		case k.isDerived(r, e):
			derived = append(derived, e)
		default:
			others = append(others, e)
		}
	}

	maxOthers := maxCookies - 1
	if k.isDerived(r, added) {
		maxOthers = maxCookies
	}
	maxDerived := max(maxCookies-1-len(others), 0)
	return slices.Concat(allButNewest(derived, maxDerived), allButNewest(others, maxOthers))
}

// all returns the request's keys, which browsers send oldest first (RFC 6265, section 5.4).
func (k Kind) all(r *http.Request) (entries []Entry) {
	for _, c := range r.Cookies() {
		if code, ok := strings.CutPrefix(c.Name, k.prefix); ok {
			entries = append(entries, Entry{room.Code(code), c.Value})
		}
	}
	return entries
}

func newest(entries []Entry, n int) []Entry       { return entries[max(len(entries)-n, 0):] }
func allButNewest(entries []Entry, n int) []Entry { return entries[:max(len(entries)-n, 0)] }

func (k Kind) isDerived(r *http.Request, e Entry) bool {
	secret := secretOf(r)
	return secret != "" && hmac.Equal([]byte(e.Key), []byte(k.derive(secret, e.Code)))
}

// derive returns a key that reveals neither the secret nor any other key, so a link may hold it.
func (k Kind) derive(secret string, code room.Code) string {
	mac := hmac.New(sha256.New, []byte(secret))
	mac.Write([]byte(k.prefix + string(code)))
	key, _ := room.NewKey(bytes.NewReader(mac.Sum(nil))) // a digest has enough bytes
	return string(key)
}

// WithSecret returns r if it has a secret, and otherwise a copy with a new one, which [Kind.Keep] stores.
func WithSecret(r *http.Request) *http.Request {
	if secretOf(r) != "" {
		return r
	}

	r = r.Clone(r.Context())
	if r.Header == nil {
		r.Header = make(http.Header)
	}
	r.Header.Add("Cookie", secretName(r)+"="+rand.Text())
	return r
}

// minSecretLength is the length of [rand.Text], which has 128 bits.
const minSecretLength = 26

// secretOf returns the browser's secret, or "".
func secretOf(r *http.Request) string {
	for _, c := range r.CookiesNamed(secretName(r)) {
		if len(c.Value) >= minSecretLength {
			return c.Value
		}
	}
	return ""
}

const (
	secretCookie = "lockstep-owner"
	hostPrefix   = "__Host-"
)

// secretName returns the name of the secret's cookie. Whoever could set that cookie would know the
// browser's later keys. The prefix __Host- keeps other subdomains from doing so, but needs HTTPS.
func secretName(r *http.Request) string {
	if clientaddr.Secure(r) {
		return hostPrefix + secretCookie
	}
	return secretCookie
}

func newCookie(name, value string, secure bool, sameSite http.SameSite) *http.Cookie {
	return &http.Cookie{
		Name:     name,
		Value:    value,
		Path:     "/",
		MaxAge:   yearSeconds,
		HttpOnly: true,
		Secure:   secure,
		SameSite: sameSite,
	}
}
