// Command readme records the animated picture of a fenced write, for the top of the README.
//
//	go run ./web/readme > web/readme/fencing.svg
package main

import (
	"bytes"
	"fmt"
	"log"
	"os"
	"slices"
	"strings"

	"lockstep/internal/picture/motion"
	"lockstep/lessons"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/sim/trace"
	"lockstep/sim/world"
	"lockstep/web/draw"
	"lockstep/web/phrase"
	"lockstep/web/player"
	"lockstep/web/style"
	"lockstep/web/wall"
)

const (
	frameMillis = 40
	speed       = 150 // percent
	hold        = 75  // the last frame stays for this many more
	height      = 400
)

func main() {
	svg, err := animate()
	if err == nil {
		_, err = os.Stdout.Write(svg)
	}
	if err != nil {
		log.Fatal(err)
	}
}

// A clip is a part of the picture that stays the same for some frames.
type clip struct {
	markup        string
	first, frames int
}

// animate returns an SVG file that plays the run in a loop, or shows its end with reduced motion.
func animate() ([]byte, error) {
	words, err := lessons.Phrases(lessons.FS, "en")
	if err != nil {
		return nil, err
	}
	library, err := scenario.Open(lessons.FS)
	if err != nil {
		return nil, err
	}
	engine := world.NewEngine()
	defer engine.Close()
	events, err := library.Play(engine, &run.Run{Scenario: "late-charge", Params: []run.Param{{Name: scenario.FencingParam, Value: "on"}}}, 0)
	if err != nil {
		return nil, err
	}
	rejection := events[slices.IndexFunc(events, func(e trace.Event) bool { return e.Kind == trace.Write && !e.OK })]
	p := player.New(0, rejection.T)
	p.Add(events, true)

	var picture draw.Picture
	clips, frames := record(p, &picture, words)
	picture.Reset(0, draw.Options{Lang: "en", ID: "fencing"})
	picture.Label = words.Say("scene.title")
	picture.BeginDescription()
	picture.Escape(words.Say("site.home.rejected", "who", rejection.Who, "token", fmt.Sprint(rejection.Fence)))
	picture.EndDescription()
	css, body := loop(clips, frames)
	return bytes.Replace(picture.Standalone(style.Scene()+css), []byte("</svg>"), []byte(body+"</svg>"), 1), nil
}

const partStart = `<g data-part="`

// record plays a run and returns its clips from back to front.
func record(p *player.Player, picture *draw.Picture, words phrase.Catalog) (clips []*clip, frames int) {
	latest := make(map[string]*clip)
	p.SetSpeed(speed)
	for p.Play(); p.Playing(); frames++ {
		p.Tick(frameMillis * wall.Millisecond)
		picture.Reset(p.Time(), draw.Options{Words: words})
		playback := motion.Playback{Moment: p.Moment(), MaxHeight: height}
		motion.New(picture, p.State(), p.Time(), motion.Options{Words: words, Playback: playback, Wide: true, Technical: true}).Draw()
		var behind *clip
		for _, part := range strings.Split(string(picture.AppendParts(nil)), partStart)[1:] {
			c := latest[part]
			if c == nil || c.first+c.frames < frames {
				c = &clip{markup: part, first: frames}
				latest[part], clips = c, slices.Insert(clips, slices.Index(clips, behind)+1, c)
			}
			c.frames++
			behind = c
		}
	}
	return clips, frames
}

// loop returns the styles and markup that show each clip during its frames.
func loop(clips []*clip, frames int) (css, body string) {
	css = fmt.Sprintf(`.clip { visibility: hidden; animation: %dms step-end infinite; }
@media (prefers-reduced-motion: reduce) { .clip { animation: none !important; } .last { visibility: visible; } }
`, (frames+hold)*frameMillis)
	var b strings.Builder
	for _, c := range clips {
		class, n := "clip", c.frames
		if c.first+n == frames {
			class, n = "clip last", n+hold
		}
		rule := fmt.Sprintf("@keyframes for%d { 0%% { visibility: visible; } %.4f%% { visibility: hidden; } }\n", n, 100*float64(n)/float64(frames+hold))
		if !strings.Contains(css, rule) {
			css += rule
		}
		fmt.Fprintf(&b, "\n<g class=%q style=\"animation-name:for%d;animation-delay:%dms\">%s%s</g>", class, n, c.first*frameMillis, partStart, c.markup)
	}
	return css, b.String()
}
