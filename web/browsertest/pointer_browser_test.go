//go:build browser

package browsertest

import (
	"fmt"
	"testing"
)

func TestAClickFollowsAnElementThatMoves(t *testing.T) {
	t.Parallel()
	b := open(t, "about:blank", desktop)
	// The buttons change places just as the first click arrives.
	eval[bool](b, `(() => {
		document.body.innerHTML = '<button id="wanted">wanted</button><button id="other">the other one</button>';
		window.clicked = [];
		addEventListener("pointerdown", () => document.body.prepend(other), {capture: true, once: true});
		document.addEventListener("click", ({target}) => clicked.push(target.id));
		return true;
	})()`)
	b.clickOn("#wanted")
	if got := eval[string](b, "clicked.join()"); got != "wanted" {
		t.Errorf("clicked %q, want only the element that was aimed at", got)
	}
}

func TestAimingWaitsForThePageToReactToAScroll(t *testing.T) {
	t.Parallel()
	b := open(t, "about:blank", desktop)
	// Like a part's score, the card grows when it comes into view.
	eval[bool](b, `(() => {
		document.body.innerHTML = '<p style="height: 300vh"></p><p id="card">card</p><button id="wanted">wanted</button><p style="height: 100vh"></p>';
		new IntersectionObserver(entries => { if (entries.at(-1).isIntersecting) card.style.height = "100px"; }).observe(card);
		return true;
	})()`)
	p := b.hitPoint("#wanted")
	b.wait(`card.style.height`)
	if !eval[bool](b, fmt.Sprintf("document.elementFromPoint(%f, %f) === wanted", p.X, p.Y)) {
		t.Errorf("aimed at %v, where the button was before the card grew", p)
	}
}
