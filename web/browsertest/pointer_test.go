package browsertest

import (
	"fmt"
	"time"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
)

type point struct{ X, Y float64 }

// aimJS is an async function that stores in window.testAim a point at which a pointer hits the first match of
// a selector, scrolling it into view if necessary. It returns false while there is no such point.
const aimJS = `(async selector => {
	const el = document.querySelector(selector);
	if (!el?.checkVisibility() || el.matches("[data-settling] .moves *")) return false;
	const hittable = () => {
		const r = el.getBoundingClientRect();
		for (const part of [0.5, 0.3, 0.7, 0.1, 0.9]) for (const across of [0.5, 0.3, 0.7, 0.1, 0.9]) {
			const X = r.left + across * r.width, Y = r.top + part * r.height;
			if (el.contains(document.elementFromPoint(X, Y))) return {X, Y};
		}
		return null;
	};
	const seen = r => r.top >= 0 && r.left >= 0 && r.bottom <= innerHeight && r.right <= innerWidth;
	window.testAim = seen(el.getBoundingClientRect()) ? hittable() : null;
	if (!testAim) {
		el.scrollIntoView({block: "center", inline: "center", behavior: "instant"}); // within its panel, too
		// A click is lost if the page's observers move the element between press and release.
		// They run in the same task as this one, in any order.
		await new Promise(done => new IntersectionObserver((_, observer) => {
			observer.disconnect();
			requestAnimationFrame(done);
		}).observe(document.documentElement));
		testAim = hittable();
	}
	return testAim !== null;
})`

// hitPoint waits until a pointer can hit the first matching element, and returns where.
func (b *tab) hitPoint(selector string) point {
	b.t.Helper()
	b.wait(fmt.Sprintf("await %s(%q)", aimJS, selector))
	return eval[point](b, "testAim")
}

// guardJS is a function that checks, when the next pointer goes down, that the element is still at
// testAim. If it has moved or been covered, the page gets none of that gesture's events.
const guardJS = `(selector => {
	window.testGuard?.abort();
	const guard = window.testGuard = new AbortController(), {X, Y} = testAim, el = document.querySelector(selector);
	for (const type of ["pointerdown", "pointerup", "mousedown", "mouseup", "click"]) addEventListener(type, event => {
		if (!event.isTrusted) return;
		const hit = document.elementFromPoint(X, Y);
		guard.missed ??= !el?.contains(hit) && !document.querySelector(selector)?.contains(hit);
		if (!guard.missed) return guard.abort();
		event.preventDefault();
		event.stopImmediatePropagation();
	}, {capture: true, signal: guard.signal});
	return testAim;
})`

// pointAt sends a gesture to the first matching element. Aiming and sending are separate round trips,
// between which the layout can change, so it aims again until the gesture lands. It leaves the
// interval after the last tap.
func (b *tab) pointAt(selector string, interval time.Duration, send func(point)) {
	b.t.Helper()
	ctx, cancel := withTimeout(b.ctx)
	defer cancel()
	for ctx.Err() == nil {
		time.Sleep(time.Until(b.lastTap.Add(interval)))
		b.wait(fmt.Sprintf("await %s(%q)", aimJS, selector))
		send(eval[point](b, fmt.Sprintf("%s(%q)", guardJS, selector)))
		// An error means that the gesture has made the page navigate.
		missed, _ := chromedp.Run(ctx, chromedp.Evaluate[bool](`window.testGuard?.missed || (window.testGuard?.abort(), false)`, b.inContext))
		if !missed {
			return
		}
	}
	b.t.Fatalf("%s keeps moving\n%s", selector, b.describe())
}

// clickOn clicks a visible point of the element with the mouse.
func (b *tab) clickOn(selector string) {
	b.t.Helper()
	b.pointAt(selector, 0, func(p point) { b.do(chromedp.MouseClickXY(p.X, p.Y)) })
}

// doubleTapTime is longer than the interval within which Chromium counts two taps as a double tap.
const doubleTapTime = 450 * time.Millisecond

// tapOn taps a visible point of the element. It never makes a double tap, which some buttons ignore.
func (b *tab) tapOn(selector string) {
	b.t.Helper()
	b.pointAt(selector, doubleTapTime, func(p point) {
		b.dispatchTouch(input.DispatchTouchEventTypeTouchStart, p)
		b.dispatchTouch(input.DispatchTouchEventTypeTouchEnd)
		b.lastTap = time.Now()
	})
}
