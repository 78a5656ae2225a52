//go:build browser

package browsertest

import "testing"

// challengeLayoutProblems lists the parts of a challenge that need scrolling.
const challengeLayoutProblems = `[...document.querySelectorAll(".goal, .moment-name, .moves :is(button, label)")].filter(e => {
	const box = e.getBoundingClientRect();
	return e.checkVisibility() && (box.bottom > innerHeight || box.right > innerWidth);
}).map(e => e.textContent.trim().slice(0, 40))`

// A challenge's task and moves fit a phone, below a legible picture. These are the fullest ones,
// in the language with the longest texts. The layout comes from the server, so the viewer is held
// back.
func TestChallengesFitAPhone(t *testing.T) {
	t.Parallel()
	b, root := blankTab(t, smallScreens[0]), serve(t).address+"ms/lesson/"
	b.injectScript(delayViewerJS)
	const minScale = 0.55 // of the server's still; the viewer shortens the routes instead
	for _, path := range []string{"check-up/three-in-a-shop", "how-long/weather-the-storm", "stuck-locks/on-call", "the-first-lock/free-it"} {
		b.navigate(root + path)
		if hidden := eval[[]string](b, challengeLayoutProblems); len(hidden) > 0 {
			t.Errorf("%s: the screen hides %q", path, hidden)
		}
		if scale := eval[float64](b, `[...document.querySelectorAll(".stage-main .scene")].find(e => e.checkVisibility()).getScreenCTM().a`); scale < minScale {
			t.Errorf("%s: the picture is drawn at %.2f of its size, want at least %v", path, scale, minScale)
		}
	}
}
