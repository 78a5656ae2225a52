package livepage

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"time"

	"lockstep/sim/trace"
	"lockstep/sim/unseen"
	"lockstep/web/phrase"
	"lockstep/web/scene"
)

const frameLifetime = 80 * time.Millisecond

// frame is what a browser shows.
type frame struct {
	Parts     map[string]string `json:"parts"` // HTML by element ID, without the "live-" prefix
	Mode      string            `json:"mode"`  // live, ended, rewound or recording
	Status    string            `json:"status"`
	Clock     string            `json:"clock"`
	Presenter bool              `json:"presenter"`
	Full      bool              `json:"full"`
	Outdated  bool              `json:"outdated"`
	First     int               `json:"first"`
	Step      int               `json:"step"`
	Last      int               `json:"last"`
}

// variant identifies the browsers that get the same frame.
type variant struct {
	lang              string
	narrow, presenter bool
}

type encodedFrame struct {
	plain, gzipped []byte
	expires        time.Time
}

func (p *Page) serveFrame(w http.ResponseWriter, r *http.Request) error {
	f, err := p.cachedFrame(variant{r.PathValue("lang"), r.URL.Query().Has("narrow"), hasToken(r, p.key)})
	if err != nil {
		return err
	}
	w.Header().Set("Content-Type", "application/json")
	body := f.plain
	if strings.Contains(r.Header.Get("Accept-Encoding"), "gzip") {
		w.Header().Set("Content-Encoding", "gzip")
		body = f.gzipped
	}
	w.Write(body)
	return nil
}

func (p *Page) cachedFrame(v variant) (encodedFrame, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	cached := p.frames[v]
	if time.Now().Before(cached.expires) {
		return cached, nil
	}
	f, err := p.render(v)
	if err != nil {
		return cached, err
	}
	var plain, gzipped bytes.Buffer
	encoder := json.NewEncoder(&plain)
	encoder.SetEscapeHTML(false)
	if err := encoder.Encode(f); err != nil {
		return cached, err
	}
	if p.zip == nil {
		p.zip = gzip.NewWriter(nil)
	}
	p.zip.Reset(&gzipped)
	p.zip.Write(plain.Bytes()) // writes to a buffer cannot fail
	p.zip.Close()
	p.frames[v] = encodedFrame{plain.Bytes(), gzipped.Bytes(), time.Now().Add(frameLifetime)}
	return p.frames[v], nil
}

// render draws the frame at the playhead. The caller holds p.mu.
func (p *Page) render(v variant) (*frame, error) {
	say := p.options.Catalogs[v.lang]
	s, err := p.shown.snapshot(p.step, say)
	if err != nil {
		return nil, err
	}
	mode, seconds := p.mode(), int64(s.now)/int64(trace.Second)
	if mode == "live" && s.state.Stopped != nil {
		mode = "ended"
	}
	f := &frame{
		Parts: map[string]string{"picture": picture(s, say, v)},
		Mode:  mode, Status: say.Say("livepage.mode." + mode), Clock: fmt.Sprintf("%d:%02d", seconds/60, seconds%60),
		Presenter: v.presenter, Full: s.full, Outdated: s.outdated, First: s.first, Step: s.step, Last: s.last,
	}
	parts := map[string]any{"events": s.lines, "conflict": conflict(say, s.state), "guide": guide{}, "machines": nil, "findings": nil}
	if p.source.Kind == Sandbox || p.source.Kind == Recording {
		parts["findings"] = describeFindings(say, p.shown.findings(s.now))
	}
	if mode == "live" {
		parts["guide"] = p.guide(say, s.state, v.presenter)
		if v.presenter {
			parts["machines"] = p.machines(say, s.state)
		}
	}
	for name, data := range parts {
		var html strings.Builder
		if err := templates().ExecuteTemplate(&html, name, data); err != nil {
			return nil, err
		}
		f.Parts[name] = html.String()
	}
	return f, nil
}

// mode says what the playhead is on. The caller holds p.mu.
func (p *Page) mode() string {
	switch {
	case p.shown != p.source.Feed || p.source.Kind == Recording:
		return "recording"
	case p.step != latest:
		return "rewound"
	}
	return "live"
}

// conflict describes a lock that two clients were granted at once. Sessions with a
// resource have their rules checked, and their picture shows the violation instead.
func conflict(say phrase.Catalog, s *trace.State) string {
	if len(s.Resources) > 0 {
		return ""
	}
	holders := make(map[string]*trace.ClientState)
	for i := range s.Clients {
		c := &s.Clients[i]
		for _, key := range c.HeldKeys() {
			if other := holders[key]; other != nil {
				return unseen.Shown(say.Say("livepage.granted-twice", "key", key, "first", string(other.ID), "second", string(c.ID)))
			}
			holders[key] = c
		}
	}
	return ""
}

func picture(s *snapshot, say phrase.Catalog, v variant) string {
	if len(s.state.Nodes) == 0 {
		return ""
	}
	options := scene.Options{Layout: scene.Stage, Words: say, Lang: v.lang}
	if v.narrow {
		options.Layout = scene.Narrow
	}
	if len(s.state.Resources) > 0 {
		options.Detail = scene.DetailKeys
	}
	return string(scene.Draw(s.state, s.now, options).SVG())
}
