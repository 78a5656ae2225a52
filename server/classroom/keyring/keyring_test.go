package keyring

import (
	"fmt"
	"net/http"
	"net/http/cookiejar"
	"net/http/httptest"
	"strings"
	"testing"

	"lockstep/server/classroom/room"
)

// A browser holds cookies as a real one does.
type browser struct {
	jar *cookiejar.Jar
	url string
}

func newBrowser(url string) browser {
	jar, _ := cookiejar.New(nil)
	return browser{jar, url}
}

func (b browser) request() *http.Request {
	r := httptest.NewRequest("POST", b.url, nil)
	for _, c := range b.jar.Cookies(r.URL) {
		r.AddCookie(c)
	}
	return r
}

func (b browser) visit(handle http.HandlerFunc) {
	w, r := httptest.NewRecorder(), b.request()
	handle(w, r)
	b.jar.SetCookies(r.URL, w.Result().Cookies())
}

// create makes n classes, whose codes are a prefix and a number, and returns their keys.
func (b browser) create(prefix string, n int) map[room.Code]string {
	keys := make(map[room.Code]string)
	for i := range n {
		b.visit(func(w http.ResponseWriter, r *http.Request) {
			r = WithSecret(r)
			code := room.Code(fmt.Sprint(prefix, i))
			keys[code] = Classes.NewKey(r, code)
			Classes.Keep(w, r, code, keys[code])
		})
	}
	return keys
}

// receive stores n keys as from links, and returns them.
func (b browser) receive(n int) map[room.Code]string {
	keys := make(map[room.Code]string)
	for i := range n {
		code := room.Code(fmt.Sprint("LINK", i))
		keys[code] = fmt.Sprint("key", i)
		b.visit(func(w http.ResponseWriter, r *http.Request) { Classes.Keep(w, r, code, keys[code]) })
	}
	return keys
}

func (b browser) wantKeys(t *testing.T, keys map[room.Code]string) {
	t.Helper()
	for code, want := range keys {
		if got := Classes.Key(b.request(), code); got != want {
			t.Errorf("the key of %s is %q, want %q", code, got, want)
		}
	}
}

func TestNewKeysCostTheBrowserNoKey(t *testing.T) {
	for _, c := range []struct {
		name              string
		url               string
		received, cookies int
	}{
		{"only derived keys", "http://lockstep.test/", 0, 20},
		{"over HTTPS", "https://lockstep.test/", 0, 20},
		{"some keys from links", "http://lockstep.test/", 5, 20},
		{"full of keys from links", "http://lockstep.test/", 20, 21},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := newBrowser(c.url)
			received := b.receive(c.received)
			created := b.create("NEW", 50)
			b.wantKeys(t, received)
			b.wantKeys(t, created)

			if got := len(b.request().Cookies()); got != c.cookies+1 {
				t.Errorf("the browser has %d cookies, want %d and the secret", got, c.cookies)
			}
			if list := Classes.List(b.request()); list[len(list)-1].Code != "NEW49" {
				t.Errorf("the list does not end with the newest class: %v", list)
			}
		})
	}
}

func TestKeysFromLinksAreBounded(t *testing.T) {
	b := newBrowser("http://lockstep.test/")
	b.receive(50)
	if got := len(b.request().Cookies()); got != maxCookies {
		t.Errorf("the browser has %d cookies, want %d", got, maxCookies)
	}
	b.wantKeys(t, map[room.Code]string{"LINK29": "", "LINK30": "key30", "LINK49": "key49"})
}

func TestAForgottenKeyCannotBeDerived(t *testing.T) {
	for _, url := range []string{"http://lockstep.test/", "https://lockstep.test/"} {
		b := newBrowser(url)
		keys := b.create("NEW", 3)
		b.visit(func(w http.ResponseWriter, r *http.Request) {
			for _, c := range r.Cookies() {
				if IsOwnersCookie(c.Name) {
					Expire(w, c.Name)
				}
			}
		})
		for code := range keys {
			keys[code] = ""
		}
		b.wantKeys(t, keys)
	}
}

func TestKeysDifferByBrowserKindAndCode(t *testing.T) {
	one := WithSecret(httptest.NewRequest("POST", "/", nil))
	other := WithSecret(httptest.NewRequest("POST", "/", nil))
	key := Classes.NewKey(one, "K7M4QX")
	for name, got := range map[string]string{
		"another browser": Classes.NewKey(other, "K7M4QX"),
		"a room":          Rooms.NewKey(one, "K7M4QX"),
		"another code":    Classes.NewKey(one, "K7M4QZ"),
	} {
		if got == key {
			t.Errorf("%s has the same key", name)
		}
	}
}

func TestAShortSecretIsReplaced(t *testing.T) {
	r := httptest.NewRequest("POST", "/", nil)
	r.Header.Set("Cookie", "lockstep-owner=guessable")
	if got := secretOf(WithSecret(r)); len(got) < minSecretLength || strings.Contains(got, "guessable") {
		t.Errorf("the secret is %q, want a new one", got)
	}
}
