package livepage

import (
	"compress/gzip"
	"crypto/rand"
	"crypto/subtle"
	_ "embed"
	"encoding/base64"
	"html/template"
	"net/http"
	"strings"
	"sync"

	"rsc.io/qr"

	"lockstep/web"
	"lockstep/web/phrase"
)

const (
	maxCommandBytes = 16 << 10
	maxUploadBytes  = 256 << 20
	roomCodeLength  = 8

	contentPolicy = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; " +
		"connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'"
)

//go:embed page.html
var templateText string

var templates = sync.OnceValue(func() *template.Template { return template.Must(template.New("").Parse(templateText)) })

// Options configure a page.
type Options struct {
	Assets   *web.Assets
	Catalogs map[string]phrase.Catalog
	Lang     string // the presenter's language, and the default for viewers

	// RoomOrigin is where viewers reach the page, such as http://192.168.1.5:8080.
	// If it is empty, only the presenter is admitted.
	RoomOrigin string

	// RoomIsLocal means that RoomOrigin is a loopback address. The invitation then
	// shows a warning instead of a QR code.
	RoomIsLocal bool
}

// Page is the HTTP handler for one source.
type Page struct {
	source    Source
	options   Options
	key, code string // of the presenter and of the room
	mux       *http.ServeMux

	mu     sync.Mutex
	shown  *Feed // the source's feed or an opened recording
	step   int
	frames map[variant]encodedFrame
	zip    *gzip.Writer
}

// New returns a page with a new presenter key and room code.
func New(source Source, o Options) *Page {
	p := &Page{source: source, options: o, key: rand.Text(), mux: http.NewServeMux(), frames: make(map[variant]encodedFrame)}
	p.showSource()
	if o.RoomOrigin != "" {
		p.code = rand.Text()[:roomCodeLength]
		p.handle("GET /{lang}/room", p.serveRoom, p.key)
	}
	p.mux.HandleFunc("GET /{$}", p.redirect)
	p.handle("GET /{lang}/{$}", p.serveShell)
	p.handle("GET /{lang}/frame", p.serveFrame, p.key, p.code)
	p.handle("GET /{lang}/menu", p.serveMenu, p.key)
	p.handle("POST /{lang}/command", p.serveCommand, p.key)
	p.handle("POST /{lang}/seek", p.serveSeek, p.key)
	if source.Save != nil {
		p.handle("GET /{lang}/recording", p.serveSave, p.key)
	}
	if source.Open != nil {
		p.handle("POST /{lang}/recording", p.serveOpen, p.key)
	}
	return p
}

// PresenterPath returns the path and fragment of the presenter's link.
func (p *Page) PresenterPath() string { return "/" + p.options.Lang + "/#" + p.key }

// RoomURL returns the viewers' link, or "" if there is no room.
func (p *Page) RoomURL() string {
	if p.code == "" {
		return ""
	}
	return p.options.RoomOrigin + "/#" + p.code
}

func (p *Page) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Security-Policy", contentPolicy)
	w.Header().Set("X-Content-Type-Options", "nosniff")
	if strings.HasPrefix(r.URL.Path, web.Prefix) {
		p.options.Assets.ServeHTTP(w, r)
		return
	}
	w.Header().Set("Cache-Control", "no-store")
	p.mux.ServeHTTP(w, r)
}

// handle registers a route that requires one of the tokens, if any are given.
func (p *Page) handle(pattern string, serve func(http.ResponseWriter, *http.Request) error, tokens ...string) {
	p.mux.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) {
		if p.words(r) == nil {
			http.NotFound(w, r)
		} else if len(tokens) > 0 && !hasToken(r, tokens...) {
			http.Error(w, p.words(r).Say("livepage.forbidden"), http.StatusForbidden)
		} else if err := serve(w, r); err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
		}
	})
}

// hasToken reports whether r carries one of the tokens. They travel in a header rather
// than a cookie, so another site cannot make the browser send them.
func hasToken(r *http.Request, tokens ...string) bool {
	given := strings.ToUpper(strings.TrimPrefix(r.Header.Get("Authorization"), "Bearer "))
	for _, token := range tokens {
		if token != "" && subtle.ConstantTimeCompare([]byte(given), []byte(token)) == 1 {
			return true
		}
	}
	return false
}

func (p *Page) words(r *http.Request) phrase.Catalog { return p.options.Catalogs[r.PathValue("lang")] }

// redirect sends a viewer to the browser's first language, if the page has it.
func (p *Page) redirect(w http.ResponseWriter, r *http.Request) {
	lang := p.options.Lang
	for _, known := range phrase.Languages {
		if strings.HasPrefix(r.Header.Get("Accept-Language"), known) {
			lang = known
		}
	}
	http.Redirect(w, r, "/"+lang+"/", http.StatusFound)
}

// serveShell serves the empty page, which holds nothing about the session but its kind.
func (p *Page) serveShell(w http.ResponseWriter, r *http.Request) error {
	return writeHTML(w, "page", struct {
		phrase.Catalog
		Assets           *web.Assets
		Lang, Kind       string
		Save, Open, Room bool
	}{p.words(r), p.options.Assets, r.PathValue("lang"), string(p.source.Kind), p.source.Save != nil, p.source.Open != nil, p.code != ""})
}

func (p *Page) serveRoom(w http.ResponseWriter, r *http.Request) error {
	code, err := qr.Encode(p.RoomURL(), qr.M)
	if err != nil {
		return err
	}
	return writeHTML(w, "room", struct {
		phrase.Catalog
		URL   string
		Local bool
		Image template.URL
	}{p.words(r), p.RoomURL(), p.options.RoomIsLocal, template.URL("data:image/png;base64," + base64.StdEncoding.EncodeToString(code.PNG()))})
}

func writeHTML(w http.ResponseWriter, name string, data any) error {
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	return templates().ExecuteTemplate(w, name, data)
}
