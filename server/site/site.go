package site

import (
	"log/slog"
	"net/http"
	"net/url"
	"path"
	"strings"
	"time"

	"lockstep/server/checker/exploreapi"
	"lockstep/server/classroom/classes"
	"lockstep/server/classroom/room"
	"lockstep/server/classroom/roomserver"
	"lockstep/server/classroom/teachmode"
	"lockstep/server/connections/ratelimit"
	"lockstep/server/course/glossary"
	"lockstep/server/course/lesson"
	"lockstep/server/course/pitfalls"
	"lockstep/server/course/talks"
	"lockstep/server/course/tutor/model"
	"lockstep/server/live/livepage"
	"lockstep/server/playground"
	"lockstep/sim/scenario"
	"lockstep/web/text/phrase"
)

// Config holds a site's content and dependencies.
type Config struct {
	Course   *lesson.Course
	Glossary *glossary.Glossary
	Phrases  map[string]phrase.Catalog // by language
	Matrix   Matrix
	Library  *scenario.Library // the scenarios that runs refer to

	// Habits lists the pitfalls of lock libraries. If their files cannot be loaded, it is nil
	// and NoHabits holds the error. The rest of the site still works.
	Habits   *pitfalls.List
	NoHabits error

	// Groups lists the playground's scenarios. If their file has an error, NoGroups holds it
	// and Groups has the valid remainder.
	Groups   []playground.Group
	NoGroups error

	Runs     Runs
	Source   func(file string) (string, bool) // returns a built-in lock's source; see lock.Source
	Assets   Assets
	Socket   http.Handler
	Explore  http.Handler        // the failure search; nil for none
	Checks   *exploreapi.Handler // checks locks and generates drivers; nil for neither
	Progress http.Handler        // the sync API; nil for none
	Classes  *classes.Service    // nil for no classes, and no exercises in rooms
	Model    *model.Tutor        // the Ask panel's language model; nil for none

	Demos *livepage.Host // runs live demos in rooms; nil for none

	Talks  []*talks.Talk     // those that a room can open with
	Laptop *teachmode.Laptop // nil except under lockstep teach

	AskLimiter *ratelimit.Limiter // limits the "Ask" panel's questions per address; nil for no limit

	TokenGate *roomserver.TokenGate // checks the instructor token; if nil, the site creates one with its own rate limit
	TokenKey  func() []byte         // signs the cookie of a browser that has entered the token; if nil, a random key does
	HostKey   *roomserver.TokenGate // checks the key that replaces a class's instructor link; nil if there is none
	ForAuthor bool                  // without a Token, anybody may read private talks, because only their author reaches the server

	Rooms   Rooms        // nil disables rooms
	Token   string       // required to open a room, create a class or read a private talk; empty for none
	Metrics http.Handler // the Prometheus endpoint; nil for none
	URL     string       // public URL of the server's root; empty to derive it from each request
	Log     *slog.Logger

	Ready          func() error  // reports why rooms cannot be stored; nil for always ready
	FrameAncestors string        // CSP sources that may embed public pages; empty for any
	RoomKeep       time.Duration // retention after a room ends; 0 hides the deletion date
	FilesVersion   string        // changes when the author's files are reloaded, so that a room's pages follow; empty if they never are
	WatchVersion   string        // makes pages poll /watch and reload when it changes; empty for none
	InMemory       bool          // rooms and synced progress are lost when the server stops, and there are no classes

	Build string // the same as in [roomserver.Config]
}

// KeptClasses returns the service for classes, or nil if the server offers none. A class is meant to last
// for a term, so a server that keeps nothing has only the exercises of rooms.
func (c *Config) KeptClasses() *classes.Service {
	if c.InMemory {
		return nil
	}
	return c.Classes
}

// Rooms opens and finds rooms. Package roomserver implements it.
type Rooms interface {
	http.Handler // serves a room's WebSocket
	Open(from *http.Request, lang string, scenes []room.Scene, questions []room.Question) (*roomserver.Room, room.Key, error)
	Find(from *http.Request, typed string) (*roomserver.Room, error)
}

// maxHostLength is that of the longest DNS name with a port. Pages and the sitemap repeat the host.
const maxHostLength = 254 + len(":65535")

// Site is the HTTP handler for the whole server.
type Site struct {
	mux            *http.ServeMux
	private        TalkGuard
	errors         *ErrorPages
	proxy          *proxyAdvice
	frameAncestors string
}

// New registers all routes. Pages are rendered on their first request.
func New(c Config, classroom Classroom) (*Site, error) {
	layout := newPageLayout(&c)
	errors := &ErrorPages{layout, c.Log}
	mux := http.NewServeMux()
	proxy := &proxyAdvice{layout: layout, log: c.Log}
	proxy.register(mux)
	private := registerFeatures(mux, &c, layout, errors, classroom)
	registerExternal(mux, &c)
	return &Site{mux: mux, private: private, errors: errors, proxy: proxy, frameAncestors: c.FrameAncestors}, nil
}

// registerExternal adds the routes that other packages serve entirely.
func registerExternal(mux *http.ServeMux, c *Config) {
	mux.Handle("GET /ws", c.Socket)
	if c.Rooms != nil {
		mux.Handle("GET /room/{code}/ws", c.Rooms)
	}
	if c.Explore != nil {
		for _, lang := range phrase.Languages {
			mux.Handle("POST /"+lang+"/explore", c.Explore)
		}
	}
	if c.Metrics != nil {
		mux.Handle("GET /metrics", c.Metrics)
	}
}

// ServeHTTP routes a request. It adds the security headers, and serves a translated error page
// for an unknown route or a panic.
func (s *Site) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	r = withFrameAncestors(r, s.frameAncestors)
	setSecurityHeaders(w.Header(), r)
	defer func() {
		switch v := recover(); v {
		case nil:
		case http.ErrAbortHandler:
			panic(v)
		default:
			s.errors.servePanic(w, r, v)
		}
	}()
	if len(r.Host) > maxHostLength {
		http.Error(w, "400: the Host header is longer than any host name", http.StatusBadRequest)
		return
	}
	if !isCleanPath(r.URL.Path) {
		s.errors.Serve(w, r, http.StatusNotFound)
		return
	}
	handler, pattern := s.mux.Handler(r)
	if pattern != "" {
		if slug, ok := slugIn(r, pattern); ok {
			s.private.Guard(w, r, slug, s.mux)
		} else {
			s.mux.ServeHTTP(w, r)
		}
		return
	}
	if to, ok := s.withoutTrailingSlash(r); ok {
		Redirect(w, r, to, http.StatusMovedPermanently)
		return
	}
	// The mux's own error is plain English text, so take only its status.
	recorder := statusRecorder{header: make(http.Header), status: http.StatusNotFound}
	handler.ServeHTTP(&recorder, r)
	if allow := recorder.header.Get("Allow"); allow != "" && recorder.status == http.StatusMethodNotAllowed {
		w.Header().Set("Allow", allow)
		s.errors.Serve(w, r, http.StatusMethodNotAllowed)
		return
	}
	s.errors.ServeDetail(w, r, http.StatusNotFound, s.proxy.explainNotFound(r))
}

// slugIn returns the lesson that a request names in its route's {slug}, below a language. The site checks it
// before routing, so that a new route of that form cannot reveal a private talk.
func slugIn(r *http.Request, pattern string) (slug string, ok bool) {
	before, _, found := strings.Cut(pattern, "{slug}")
	if !found || !isSupportedLang(LangOf(r)) {
		return "", false
	}

	segments := strings.Split(r.URL.EscapedPath(), "/")
	slug, err := url.PathUnescape(segments[strings.Count(before, "/")])
	return slug, err == nil
}

// withoutTrailingSlash returns the relative address of the page that r names with an extra slash,
// such as "../matrix" for /en/matrix/.
func (s *Site) withoutTrailingSlash(r *http.Request) (to string, ok bool) {
	trimmed, hasSlash := strings.CutSuffix(r.URL.Path, "/")
	isRead := r.Method == http.MethodGet || r.Method == http.MethodHead
	if !hasSlash || !isRead || len(trimmed) > MaxPathLength {
		return "", false
	}

	_, pattern := s.mux.Handler(&http.Request{Method: r.Method, URL: &url.URL{Path: trimmed}})
	return "../" + url.PathEscape(path.Base(trimmed)), pattern != ""
}

// isCleanPath reports whether p has no empty, "." or ".." segments. The mux would redirect
// other paths to an absolute one, which escapes a reverse proxy's prefix.
func isCleanPath(p string) bool {
	cleaned := path.Clean(p)
	return strings.HasPrefix(p, "/") && (p == cleaned || p == strings.TrimSuffix(cleaned, "/")+"/")
}

// statusRecorder captures the status and headers of a response, and discards its body.
type statusRecorder struct {
	header http.Header
	status int
}

func (r *statusRecorder) Header() http.Header         { return r.header }
func (r *statusRecorder) Write(b []byte) (int, error) { return len(b), nil }
func (r *statusRecorder) WriteHeader(status int)      { r.status = status }
