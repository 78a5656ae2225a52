//go:build browser

package browsertest

import "testing"

func TestLosingTapsSayWhy(t *testing.T) {
	t.Parallel()
	f, b := serve(t), blankTab(t, smallScreens[0])
	const reply = "[data-reply-to]:not([hidden])"
	openAt := func(path string) stage {
		b.navigate(f.address + "en/lesson/" + path)
		return waitStage(b)
	}

	g := openAt("redis-cluster/one-crash")
	g.nextMoment(mouse)
	g.clickOn(offeredTap("node:n1"))
	g.skipTo("missed")
	g.waitForText(reply, "does not own this key’s slot")
	g.waitOnScreen(reply)
	if g.visible("[data-part=attempt-said]") {
		t.Error("the generated text is shown beside the reply")
	}

	// The last picture shows B with the lock, so the reply says when B did not have it.
	g = openAt("redisson/outlast-the-watchdog")
	g.nextMoment(mouse)
	g.nextMoment(mouse)
	g.clickOn(offeredTap("client:B"))
	g.skipTo("missed")
	g.waitForText(reply, "paused before it acquired the lock")

	// A first move that is not enough has a reason too.
	g = openAt("redlock-in-five-steps/nobody-gets-in")
	g.clickOn(offeredTap("node:n1"))
	g.waitForText("[data-part=attempt-said]", "4 of 5 nodes are up")
	g.waitOnScreen("[data-part=attempt-said]")

	g = openAt("stuck-locks/on-call")
	g.clickOn(offeredTap("node:n1"))
	g.waitPrompt()
	g.typeLine("DEL lock:invoice-42")
	g.skipTo("missed")
	g.waitForText("[data-part=attempt-said]", "Stop A first")
	g.waitOnScreen(".host .damaged")
}

// The task of on-call is the longest, which leaves its replies the least room.
func TestOnCallRepliesFitAShortPhone(t *testing.T) {
	t.Parallel()
	f := serve(t)
	for _, lang := range []string{"en", "ms", "zh"} {
		t.Run(lang, func(t *testing.T) {
			b := open(t, f.address+lang+"/lesson/stuck-locks/on-call", screen{width: 375, height: 553, touch: true, reducedMotion: true})
			g := waitStage(b)
			g.clickOn(offeredTap("client:A"))
			g.waitOnScreen("[data-reply-to]:not([hidden])")
			g.waitOnScreen(".next-move")

			g.clickOn(offeredTap("node:n1"))
			g.waitPrompt()
			g.typeLine("DEL lock:invoice-42")
			g.skipTo("missed")
			g.waitOnScreen("[data-part=attempt-said]")
		})
	}
}
