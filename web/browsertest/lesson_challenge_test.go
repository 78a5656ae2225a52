//go:build browser

package browsertest

import (
	"fmt"
	"strings"
	"testing"
)

// inFrame returns a JavaScript expression for an element in the open challenge's iframe.
func inFrame(selector string) string {
	return fmt.Sprintf(`document.querySelector(".playing iframe")?.contentDocument?.querySelector(%q)`, selector)
}

// pressInFrame clicks a button in that iframe once it is enabled and on screen.
func (b *tab) pressInFrame(selector string) {
	b.t.Helper()
	b.waitInFrame(selector + ":not(:disabled)")
	eval[bool](b, inFrame(selector)+`.dispatchEvent(new MouseEvent("click", {bubbles: true, cancelable: true})), true`)
	b.waitPaint()
}

// waitInFrame waits until an element in that iframe is on screen and not covered.
func (b *tab) waitInFrame(selector string) {
	b.t.Helper()
	b.wait(`(el => {
		if (!el?.checkVisibility()) return false;
		const box = el.getBoundingClientRect(), top = el.ownerDocument.defaultView.frameElement.getBoundingClientRect().top;
		return top + box.top >= 0 && top + box.bottom <= innerHeight + 1 && el.contains(el.ownerDocument.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2));
	})(` + inFrame(selector) + `)`)
}

func TestChallengesArePlayedInTheLesson(t *testing.T) {
	t.Parallel()
	for _, s := range smallScreens {
		runParallel(t, fmt.Sprint(s.width), func(t *testing.T) {
			f := serve(t)
			b := open(t, f.address+"en/lesson/the-first-lock", s)
			eval[bool](b, `window.attempts = [], addEventListener("lockstep-attempt", e => attempts.push(e.detail.challenge + " " + e.detail.met)), `+openFolds)
			b.clickOn("#free-it [data-part=try]")
			b.wait(inFrame("#stage[data-mode=paused], #stage[data-mode=ended]"))
			b.pressInFrame("[data-do=moment][data-arg=on]")
			b.pressInFrame(offeredTap("node:n1"))
			for i, line := range []string{"ttl lock:invoice-42", "GET lock:invoice-42", "DEL lock:invoice-42"} {
				b.waitInFrame("[name=line]")
				eval[bool](b, fmt.Sprintf(`(el => (el.value = %q, el.form.requestSubmit(), true))(%s)`, line, inFrame("[name=line]")))
				b.wait(fmt.Sprintf("attempts.length === %d", i+1))
				if i == 1 { // the key and the token can be inserted without typing them
					b.wait(inFrame(".console-words") + ".children.length === 2")
					b.pressInFrame(".console-words :first-child")
					b.pressInFrame(".console-words :last-child")
					b.wait(`/^lock:invoice-42 "\w+" $/.test(` + inFrame("[name=line]") + ".value)")
				}
			}
			if got := strings.Join(eval[[]string](b, "attempts"), ","); strings.ReplaceAll(got, "the-first-lock/free-it ", "") != "false,false,true" {
				t.Errorf("graded attempts: %s", got)
			}
			b.wait(skipJS(inFrame("#stage"), "solved"))
			b.pressInFrame(".moves a.btn-main")
			b.wait(`!document.querySelector("iframe") && document.querySelector("#free-it .reply").textContent.includes("Challenge solved.")`)
			b.clickOn("#free-it [data-part=try]")
			b.wait(inFrame("[data-met]")) // the attempt was saved

			b.navigate(f.address + "en/lesson/one-node-is-not-enough")
			eval[bool](b, openFolds)
			b.clickOn("#sell-once [data-part=try]")
			b.wait(inFrame("#stage[data-mode=paused], #stage[data-mode=ended]"))
			b.pressInFrame(".repair-card:last-child")
			b.wait(skipJS(inFrame("#stage"), "solved"))
			b.waitInFrame(".moves a.btn-main")

			// A link in the lesson's text leads to the other lesson, outside the frame.
			b.navigate(f.address + "en/lesson/stuck-locks/on-call?inline")
			b.wait(`(a => a?.target === "_top" && a.pathname === "/en/lesson/the-watchdog")(document.querySelector(".challenge-after a"))`)
		})
	}
}

func TestFourCardsFitAPhoneAfterTwoLosses(t *testing.T) {
	t.Parallel()
	f := serve(t)
	for _, lang := range []string{"en", "ms", "zh"} {
		runParallel(t, lang, func(t *testing.T) {
			b := open(t, f.address+lang+"/lesson/locks-and-idempotency", smallPhone)
			b.clickOn("#paid-once [data-part=try]")
			b.wait(inFrame("#stage[data-mode=paused], #stage[data-mode=ended]"))
			for _, card := range []string{".repair-card:nth-child(1)", ".repair-card:nth-child(3)"} {
				b.pressInFrame(card)
				b.wait("(" + skipJS(inFrame("#stage"), "missed") + ") && " + inFrame(card+".failed"))
			}
			b.wait(`(card => card.offsetTop === card.previousElementSibling.offsetTop &&
				card.getBoundingClientRect().bottom <= card.ownerDocument.defaultView.innerHeight)(` + inFrame(".repair-card:nth-child(4)") + ")")
			b.pressInFrame(".repair-card:nth-child(4)")
			b.wait(skipJS(inFrame("#stage"), "solved"))
		})
	}
}

func TestChallengeDialogScrollsIntoView(t *testing.T) {
	t.Parallel()
	b := open(t, serve(t).address+"en/lesson/stuck-locks", smallScreens[0])
	b.clickOn("#on-call [data-part=try]")
	b.wait(inFrame("#stage[data-mode=paused], #stage[data-mode=ended]"))
	const faults = "[data-do=hands]:not(:disabled)"
	b.waitInFrame(".moments")
	b.wait(inFrame(faults))
	eval[bool](b, `scrollBy({top: -250, behavior: "instant"}), `+inFrame(faults)+".click(), true")
	b.waitInFrame("dialog:modal")
}

// The terminal must not cover the grade on a phone.
func TestConsoleSaysThatTheChallengeIsNotSolved(t *testing.T) {
	t.Parallel()
	b := open(t, serve(t).address+"en/lesson/stuck-locks", smallScreens[0])
	b.clickOn("#on-call [data-part=try]")
	b.wait(inFrame("#stage[data-mode=paused], #stage[data-mode=ended]"))
	b.pressInFrame(offeredTap("node:n1"))
	eval[bool](b, `window.attempts = 0, addEventListener("lockstep-attempt", () => attempts++), true`)
	// The first two commands change nothing. The last one does damage, which ends the attempt.
	for i, line := range []string{"DELEX lock:invoice-42 token", "DEL other", "DEL lock:invoice-42"} {
		b.waitInFrame("[name=line]")
		if eval[bool](b, inFrame("#stage")+`.dataset.phase !== "waiting"`) {
			t.Fatalf("the attempt has ended before %s", line)
		}
		eval[bool](b, fmt.Sprintf(`(el => (el.value = %q, el.form.requestSubmit(), true))(%s)`, line, inFrame("[name=line]")))
		b.wait(fmt.Sprintf("attempts === %d", i+1))
	}
	b.wait(skipJS(inFrame("#stage"), "missed"))
	b.waitInFrame("[data-part=attempt-headline]")
	b.waitInFrame("[name=line]")
}
