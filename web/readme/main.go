// Command readme draws the animation at the top of the README, from the run that it shows.
//
//	go run ./web/readme > web/readme/lanes.svg
package main

import (
	"bytes"
	"fmt"
	"log"
	"os"

	"lockstep/internal/picture/timechart"
	"lockstep/lessons"
	"lockstep/sim/because"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/sim/trace"
	"lockstep/sim/world"
	"lockstep/web/draw"
	"lockstep/web/style"
)

const (
	width, height = 600, 290
	frames        = 32 // they show the run as it grows
	hold          = 20 // the last one stays for this many more
	frameMillis   = 160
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

// animate returns an SVG file that shows the frames in turn, or only the last with reduced motion.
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
	events, err := library.Play(engine, &run.Run{Scenario: "late-charge"}, 0)
	if err != nil {
		return nil, err
	}
	frame := timechart.Fit(timechart.Frame{}, timechart.Runs{Events: [][]*trace.Event{because.Pointers(events)}})
	view := timechart.View{Chart: timechart.New(because.Pointers(events), words, frame)}

	var p draw.Picture
	var body bytes.Buffer
	css := style.Scene() + fmt.Sprintf(`
.frame { visibility: hidden; animation: frame %[1]dms step-end infinite; }
.last { animation-name: last; }
@keyframes frame { 0%% { visibility: visible; } %.2[2]f%% { visibility: hidden; } }
@keyframes last { 0%% { visibility: visible; } %.2[3]f%% { visibility: hidden; } }
@media (prefers-reduced-motion: reduce) { .frame { animation: none; } .last { visibility: visible; } }
`, (frames+hold)*frameMillis, 100.5/(frames+hold), 100.0*(hold+1)/(frames+hold))
	for i := range frames {
		t, class := frame.To*trace.Time(i+1)/frames, "frame"
		if i == frames-1 {
			class += " last"
		}
		p.Reset(t, draw.Options{Words: words, ID: fmt.Sprint("f", i)})
		view.Draw(&p, draw.At(0, 0, width*draw.Px, height*draw.Px), t)
		fmt.Fprintf(&body, "\n<g id=\"frame%d\" class=%q><rect class=\"paper\" width=\"100%%\" height=\"100%%\"/>%s</g>", i, class, p.AppendParts(nil))
		css += fmt.Sprintf("#frame%d { animation-delay: %dms; }\n", i, i*frameMillis)
	}
	p.Reset(0, draw.Options{Lang: "en", ID: "lanes"})
	p.Width, p.Height, p.Class, p.Label = width, height, "scene-simple", words.Say("scene.title.race")
	p.BeginDescription()
	p.Escape(view.Describe(frame.To))
	p.EndDescription()
	return bytes.Replace(p.Standalone(css), []byte("</svg>"), append(body.Bytes(), "</svg>"...), 1), nil
}
