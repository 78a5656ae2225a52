package livepage

import (
	_ "embed"
	"encoding/json"
	"fmt"
	"html/template"
	"strings"
	"sync"

	"lockstep/internal/picture/liveview"
	"lockstep/server/internal/course/livedemo"
	"lockstep/server/rooms"
	"lockstep/sim/trace"
	"lockstep/web/phrase"
	"lockstep/web/scene"
	"lockstep/web/wire"
	"lockstep/web/words"
)

//go:embed panel.html
var templateText string

var templates = sync.OnceValue(func() *template.Template { return template.Must(template.New("").Parse(templateText)) })

// panel holds the texts and controls around the picture.
type panel struct {
	Parts    map[string]string  `json:"parts"` // HTML by element ID, without the "live-" prefix
	Taps     map[string]command `json:"taps,omitempty"`
	Mode     string             `json:"mode"`
	Status   string             `json:"status"`
	Full     bool               `json:"full"`
	Predicts bool               `json:"predicts"` // the room's prediction is about this source
	WhatIf   bool               `json:"whatIf"`   // the source is another variant than the one that was started
	Outdated bool               `json:"outdated"`
}

func (p *panel) render(name string, data any) { p.Parts[name] = render(name, data) }

func render(name string, data any) string {
	var html strings.Builder
	if err := templates().ExecuteTemplate(&html, name, data); err != nil {
		panic(err) // the templates and the types of their data are fixed
	}
	return html.String()
}

func (r *roomSession) sendPanels(at *playhead, v *view) {
	frames := make(map[rooms.PanelAudience][]byte)
	for _, lang := range phrase.Languages {
		for _, owner := range []bool{false, true} {
			body, _ := json.Marshal(r.panel(at, v, lang, owner)) // plain data always encodes
			frames[rooms.PanelAudience{Lang: lang, Owner: owner}] = wire.AppendPanel(nil, body)
		}
	}
	r.stream.SetPanels(frames)
}

// panel includes the controls for everyone, because control can be handed over. The page
// hides them from the others, and the server checks each command.
func (r *roomSession) panel(at *playhead, v *view, lang string, owner bool) *panel {
	say, mode := r.catalogs[lang], r.mode(at)
	p := &panel{Parts: map[string]string{"machines": "", "findings": "", "conclusion": "", "verdict": ""}, Full: v.full, Outdated: v.outdated}
	p.Predicts, p.WhatIf = r.prediction() != nil, r.source().Change != r.firstChange
	if r.source().Kind == Failover {
		p.render("intro", say.Say("livepage.intro."+r.source().Change.Name()))
	}
	if r.source().Kind == Check {
		p.render("findings", describeFindings(say, r.source().Findings))
	} else if r.source().Kind == Sandbox || r.source().Kind == Recording {
		p.render("findings", describeFindings(say, at.feed.findings(v.Now)))
	} else if mode == modeLive {
		c := r.conclusion(v, lang)
		p.render("conclusion", c)
		p.render("verdict", c)
	}
	if mode == modeLive && v.state.Stopped != nil {
		mode = modeEnded
	}
	var g guide
	if mode == modeLive {
		g, p.Taps = r.guide(say, v.state, owner), r.source().taps(v.state)
	}
	if r.source().Again != nil {
		g.Again = again.button(say)
		if over := p.Parts["conclusion"] != "" || mode == modeEnded; over && g.Next.Label == "" && g.Retry.Label == "" {
			g.Question, g.WhatIf = say.Say("demo.what-if"), r.source().whatIfButtons(say)
		}
	}
	if r.restarting.Load() {
		g = guide{Step: StepBusy, Text: say.Say("room.demo.starting")}
		p.Parts["conclusion"] = "" // or the clicker would leave the demo
	}
	p.render("guide", g)
	if atStep := mode == modeLive && g.Step != StepBusy; owner && atStep { // otherwise the last notes stay
		n := r.source().notes(say, v.state, g.Step)
		n.Opening = v.state.Seq <= 1 // only the start event
		p.render("notes", n)
		p.render("remedy", n)
	}
	if mode == modeLive && !at.feed.Real {
		p.render("machines", r.machines(say, v.state, owner))
	}
	if at.feed.Real {
		p.render("version", r.source().Version)
		p.render("servers", r.source().shownServers(owner))
		p.render("log", logLines(say, at.feed.Entries(v.state.Seq, panelEntries), v.state))
	}
	p.Mode, p.Status = mode, say.Say("livepage.mode."+mode)
	switch change := r.source().Change; {
	case r.restarting.Load():
		p.Status = say.Say("room.demo.starting")
	case mode != modeLive:
	case v.skipped > 0:
		p.Status = say.Say("livepage.skipped", "time", words.Span(say, v.skipped))
	case change != livedemo.Unchanged:
		p.Status += " · " + say.Say("demo.what-if."+change.Name())
	}
	return p
}

// serveFrame renders the playhead on the server, for scripts. The room's pages do not use it.
func (r *roomSession) serveFrame(c call) error {
	at := r.playhead.Load()
	v := at.feed.view(at.step)
	p, n := r.panel(at, v, c.lang, c.role == owner), liveview.Narrator{Say: c.say, State: v.Base}
	if c.role < driver {
		p.Parts["machines"] = ""
	} else if p.Mode == modeLive { // a script cannot click the picture
		p.render("machines", r.machines(c.say, v.state, c.role == owner))
	}
	n.Add(v.Events)
	p.render("events", n.Lines)
	p.render("conflict", n.Conflict(v.Now))
	options := scene.Options{Layout: scene.Stage, Detail: scene.DetailKeys, Words: c.say, Lang: c.lang}
	if c.URL.Query().Has("narrow") {
		options.Layout = scene.Narrow
	}
	p.Parts["picture"] = string(scene.Draw(v.state, v.Now, options).SVG())
	seconds := int64(v.Now) / int64(trace.Second)
	c.w.Header().Set("Content-Type", "application/json")
	encoder := json.NewEncoder(c.w)
	encoder.SetEscapeHTML(false)
	return encoder.Encode(map[string]any{
		"parts": p.Parts, "mode": p.Mode, "status": p.Status, "full": p.Full, "outdated": p.Outdated, "presenter": c.role == owner,
		"clock": fmt.Sprintf("%d:%02d", seconds/60, seconds%60), "first": v.First, "step": v.Step, "last": v.Last,
	})
}
