package cli

import (
	"bufio"
	"context"
	"io"
	"sync"
	"time"

	"lockstep/server/live/demo"
	"lockstep/server/live/story"
	"lockstep/sim/trace"
)

// storyInterval is how often a demo prints its new lines while it waits.
const storyInterval = 100 * time.Millisecond

// tell plays a lab and prints its story.
func (r *labRun) tell(ctx context.Context, out *demoOutput, start labStarter) error {
	var events []trace.Event // complete once the lab is closed
	lab, err := start(ctx, r.change, func(e *trace.Event) {
		events = append(events, *e)
		out.event(e)
	})
	if err != nil {
		return err
	}

	options := story.Options{Phrases: r.say, Lang: r.Lang, Brief: r.Brief, Advice: realRedisAdvice(r.say), ByFlag: r.Simulated}
	t := &storyteller{lab: lab, out: out, story: story.New(lab.Source(), options)}
	if r.Pause {
		t.enter = keyPresses(r.env.stdin)
	}
	err = t.play(ctx)
	lab.Close()

	if err != nil || !r.compares {
		return err
	}
	if err := ctx.Err(); err != nil {
		return err // the lab has dropped its last events
	}
	return r.compare(out, events)
}

// compare returns an error if the events differ from the simulator's, and then prints a link to its run.
func (r *labRun) compare(out *demoOutput, events []trace.Event) error {
	difference, err := r.config.Compare(events)
	if err != nil || difference == "" {
		return err
	}

	link := "/" + r.Lang + "/run/" + r.config.Library.ShortLink(r.config.Run())
	out.print("")
	out.print(story.Wrap(r.say.Say("demo.other", "run", link))...)
	return &outcomeError{"demo " + r.name + ": the steps differ from the simulator's: " + difference}
}

// storyteller prints a story while its lab plays.
type storyteller struct {
	lab   *demo.Lab
	enter <-chan struct{} // signals each Enter, and is closed at the end of input; nil without --pause

	mu    sync.Mutex // guards the fields below
	story *story.Story
	out   *demoOutput
}

func (t *storyteller) play(ctx context.Context) error {
	following, stop := context.WithCancel(ctx)
	var running sync.WaitGroup
	running.Go(func() { t.follow(following) })

	err := t.lab.Play(func(string) { t.beforeStep(ctx) })
	stop()
	running.Wait()

	if ctx.Err() == nil { // otherwise the servers are being killed, which is no part of the story
		t.out.print(t.story.Finish()...)
	}
	return err
}

// follow prints what happens between the steps, such as an election, until ctx ends.
func (t *storyteller) follow(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-time.After(storyInterval):
			t.printNew()
		}
	}
}

func (t *storyteller) printNew() (midStep bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	lines, midStep := t.story.Continue()
	t.out.print(lines...)
	return midStep
}

// beforeStep prints the story so far and, with --pause, waits for Enter. One step of the story, such
// as two sales, can be several steps of the lab.
func (t *storyteller) beforeStep(ctx context.Context) {
	midStep := t.printNew()
	if t.enter == nil || midStep || !t.lab.CanWait() {
		return
	}

	t.mu.Lock()
	t.out.print(t.story.Phrases.Say("demo.enter"))
	t.mu.Unlock()
	select {
	case <-t.enter:
	case <-ctx.Done(): // Play reports it
	}
}

// keyPresses signals each line read from in.
func keyPresses(in io.Reader) <-chan struct{} {
	presses := make(chan struct{})
	go func() {
		defer close(presses)
		for lines := bufio.NewScanner(in); lines.Scan(); {
			presses <- struct{}{}
		}
	}()
	return presses
}
