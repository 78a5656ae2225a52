// Command readme records the animated picture of a failover in the shop, for the top of the README.
//
//	go run ./web/readme > web/readme/shop.svg
package main

import (
	"bytes"
	"fmt"
	"log"
	"os"
	"slices"
	"strings"

	"lockstep/internal/picture/beats"
	"lockstep/internal/picture/motion"
	"lockstep/internal/playground/shop"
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
	speed       = 125 // percent
	hold        = 75  // the last frame stays for this many more
	height      = 400

	captionHeight = 52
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
	crash := run.Action{When: &run.Trigger{Kind: trace.Hold, Nth: 3}, After: 1500 * trace.Millisecond, Verb: run.Crash, Target: "n1"}
	events, err := library.Play(engine, &run.Run{Scenario: shop.Scenario, Actions: []run.Action{crash}}, 0)
	if err != nil {
		return nil, err
	}
	damage := events[slices.IndexFunc(events, func(e trace.Event) bool { return e.Rule == trace.RuleLostUpdate })]
	fault := events[slices.IndexFunc(events, func(e trace.Event) bool { return e.Kind == trace.Fault })]
	p := player.New(0, damage.T)
	p.Add(events, true)
	p.SeekTo(fault.T.Add(-crash.After), -1)

	var picture draw.Picture
	clips, frames := record(p, &picture, words)
	picture.Reset(0, draw.Options{Lang: "en", ID: shop.Scenario})
	picture.Height = height + captionHeight
	picture.Label = words.Say("scene.title")
	picture.BeginDescription()
	picture.Escape(words.Say("beat.shop.sum.wrong", shop.StockOf(p.State()).Args()...))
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
		drawCaption(picture, p.Caption(beats.Voice{Words: words}))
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

// drawCaption writes the lines of a beat below the machines.
func drawCaption(picture *draw.Picture, caption string) {
	picture.Begin("caption", "", "", 0, 0)
	class, y := "headline mid", (height+18)*draw.Px
	for line := range strings.SplitSeq(caption, "\n") {
		picture.OpenText(class, motion.WideWidth/2*draw.Px, y)
		picture.Escape(line)
		picture.S("</text>")
		class, y = "strong headline mid", y+22*draw.Px
	}
	picture.End()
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
