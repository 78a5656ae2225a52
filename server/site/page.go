package site

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"net/http"
	"runtime/debug"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"lockstep/server/remote"
)

// page is a rendered page.
type page struct {
	lang        string
	html        []byte
	contentType string                   // empty for HTML
	last        atomic.Pointer[pageBody] // the body for the latest origin only, because clients choose the Host header
}

// pageBody is a page as served at one origin.
type pageBody struct {
	origin string
	html   []byte
	gzip   func() []byte
	etag   string // without quotes
}

func newPage(html []byte, lang string) *page { return &page{lang: lang, html: html} }

func (p *page) bodyAt(origin string) *pageBody {
	if body := p.last.Load(); body != nil && body.origin == origin {
		return body
	}
	html := withPreviewOrigin(p.html, origin)
	sum := sha256.Sum256(html)
	body := &pageBody{origin: origin, html: html, etag: hex.EncodeToString(sum[:12])}
	body.gzip = sync.OnceValue(func() []byte {
		var b bytes.Buffer
		z := gzip.NewWriter(&b)
		z.Write(html) // writing to a buffer cannot fail
		z.Close()
		return b.Bytes()
	})
	p.last.Store(body)
	return body
}

// serve writes the page, with gzip and conditional request support.
func (p *page) serve(w http.ResponseWriter, r *http.Request) {
	h := w.Header()
	allowFraming(h, r)
	h.Set("Content-Type", cmp.Or(p.contentType, "text/html; charset=utf-8"))
	h.Set("Content-Language", p.lang)
	h.Set("Cache-Control", "no-cache") // browsers may store it, but must revalidate
	h.Set("Vary", "Accept-Encoding")
	served := p.bodyAt(remote.Origin(r))
	body, etag := served.html, served.etag
	if acceptsGzip(r) {
		h.Set("Content-Encoding", "gzip")
		body, etag = served.gzip(), etag+"-gzip"
	}
	h.Set("ETag", `"`+etag+`"`)
	http.ServeContent(w, r, "", time.Time{}, bytes.NewReader(body))
}

func acceptsGzip(r *http.Request) bool {
	for item := range strings.SplitSeq(strings.Join(r.Header.Values("Accept-Encoding"), ","), ",") {
		name, params, _ := strings.Cut(item, ";")
		if strings.EqualFold(strings.TrimSpace(name), "gzip") {
			return qValue(params) > 0
		}
	}
	return false
}

// maxPathLength is the longest path, in bytes, that is treated as a typing mistake and gets a
// full error page.
const maxPathLength = 200

// serveError writes an error page in the language of the path, or else the browser's. The
// page's relative links grow with the depth of the path, so an overlong path gets a line of
// plain text.
func (s *Site) serveError(w http.ResponseWriter, r *http.Request, status int) {
	s.serveErrorDetail(w, r, status, "")
}

// serveErrorDetail adds a sentence about the cause to the error page.
func (s *Site) serveErrorDetail(w http.ResponseWriter, r *http.Request, status int, detail string) {
	path := strings.TrimPrefix(r.URL.EscapedPath(), "/") // browsers do not treat %2F as a separator
	lang, _, _ := strings.Cut(path, "/")
	if !isSupportedLang(lang) {
		lang = preferredLang(r)
	}
	title := fmt.Sprintf("site.error.%d.title", status)
	if len(path) > maxPathLength {
		w.Header().Set("Cache-Control", "no-store")
		http.Error(w, strings.TrimSpace(fmt.Sprintf("%d: %s\n%s", status, s.config.Phrases[lang].Say(title), detail)), status)
		return
	}
	v := s.view(lang, "")
	v.Root = strings.Repeat("../", strings.Count(path, "/"))
	v.Status, v.Detail, v.Main = status, detail, "error"
	v.Title = v.Say(title) + " · Lockstep"
	for i := range v.Languages { // the page exists in no language, so link to the home pages
		v.Languages[i].Address = v.Root + v.Languages[i].Lang + "/"
	}
	var b bytes.Buffer
	err := s.errorTemplate.ExecuteTemplate(&b, "layout", v)
	h := w.Header()
	h.Set("Cache-Control", "no-store")
	if err != nil {
		s.config.Log.Error("site: cannot render error page", "status", status, "err", err)
		http.Error(w, http.StatusText(status), status)
		return
	}
	allowFraming(h, r)
	h.Set("Content-Type", "text/html; charset=utf-8")
	h.Set("Content-Language", lang)
	w.WriteHeader(status)
	w.Write(b.Bytes())
}

// servePanic logs a handler's panic and writes a 500 page without its details. The status
// cannot change if the response has already started.
func (s *Site) servePanic(w http.ResponseWriter, r *http.Request, v any) {
	s.config.Log.Error("site: a handler panicked", "path", fmt.Sprintf("%.*s", maxPathLength, r.URL.Path), "panic", fmt.Sprint(v), "stack", string(debug.Stack()))
	for _, name := range []string{"Content-Encoding", "Content-Length", "ETag"} {
		w.Header().Del(name)
	}
	s.serveError(w, r, http.StatusInternalServerError)
}
