//go:build browser

package browsertest

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

const fencingSwitch = ".lock-switch[name=fencing]"

func lockRow(id string) string { return ".lock-row[value=" + id + "]" }

func (b *tab) chooseSetup(value string) {
	b.t.Helper()
	eval[bool](b, fmt.Sprintf(`Object.assign(document.querySelector(".lock-panel [name=setup]"), {value: %q}).dispatchEvent(new Event("change"))`, value))
}

func (g stage) enterField(name, text string) {
	g.t.Helper()
	eval[bool](g.tab, `(field => (field.focus(), field.select(), true))(document.querySelector(".lock-panel [name=`+name+`]"))`)
	g.typeLine(text)
}

// openRow presses a row by keyboard, and waits for its timeline.
func (g stage) openRow(id string) {
	g.t.Helper()
	if !g.visible(".lock-rows") {
		g.enterOn(".lock-fold")
	}
	g.enterOn(lockRow(id))
	g.wait(`document.querySelector("#stage[data-row=` + id + `][data-lanes] .host .scene-story")`)
}

// useTool presses a button in the Tools menu by keyboard.
func (g stage) useTool(selector string) {
	g.t.Helper()
	g.enterOn(".more")
	g.enterOn("#tools " + selector)
}

func TestPanelFromALockToItsRemedy(t *testing.T) {
	t.Parallel()
	f := serve(t)
	g := waitStage(open(t, f.address+"en/play?free", laptopScreen))
	g.allowErrors("400")
	g.chooseSetup("single")
	g.enterField("ttl", "30")
	g.enterField("work", "2秒")
	g.waitForText(lockRow("pause"), "about 28")
	g.waitForText(lockRow("dead")+" em", "up to 30")
	g.wait(`/^30\ss$/.test(document.querySelector("[name=ttl]").value)`)

	g.enterField("ttl", "soon")
	g.waitOnScreen("#lock-problem-ttl")
	g.waitForText("#lock-problem-ttl", "still for the previous value, 30")
	g.wait(`document.querySelector(".lock-conclusion").offsetHeight === 0`)
	g.waitForText(lockRow("pause"), "about 28")

	g.openRow("crash")
	g.waitForText(".answer", "sold twice")
	g.waitInViewport(shownSheet + " .handle")
	g.enterOn(".row-remedy[value=fsync]")
	g.waitOnScreen(lockRow("crash") + "[aria-pressed=true][data-state=blocked]:focus")
	g.waitOnScreen("[data-answer]:not([data-answer=damaged]) .answer")

	g.openRow("dead")
	g.waitForText(".row-advice", "side effect")

	g.openRow("pause")
	g.waitForText(".answer", "pause")
	g.waitForText(".row-advice", "blocked event loop")
	g.wait(`location.search.endsWith("&row=pause")`)
	g.waitInViewport(shownSheet + " .handle")
	g.tapIn(".handle", 0.1)
	g.wait(`location.search.endsWith("&row=pause&length=34s")`)
	g.press(kb.Home)
	g.waitForText("[data-answer]:not([data-sheet]) .answer", "No damage")
	g.wait(`location.search.endsWith("&row=pause&length=2s")`)
	g.navigate(f.address + "ms/play" + eval[string](g.tab, "location.search"))
	g.waitForText(lockRow("pause")+"[aria-pressed=true]", "28")
	g.wait(`document.querySelector("[data-has-strips]:not([data-answer=damaged], [data-sheet]) .strips input")?.value === "0"`)

	// The button is pressed before the viewer has loaded the new position.
	eval[bool](g.tab, `(input => (input.value = input.max, input.dispatchEvent(new Event("input")), document.querySelector("[data-do=watch-row]").click(), true))(document.querySelector(".strips input"))`)
	g.wait(`document.querySelector(".host .scene-motion") && document.activeElement.dataset.do === "play" && location.search.endsWith("&length=42s")`)
	g.openRow("slow")
	g.enterOn(".row-remedy[value=watchdog]")
	g.waitOnScreen(lockRow("slow") + "[aria-pressed=true][data-state=survived]:focus")
	g.enterOn(lockRow("slow"))
	g.wait(`document.querySelector("#stage[data-shop=single]:not([data-row])")`)
}

func TestPanelKeepsAScenariosOwnFaultInView(t *testing.T) {
	t.Parallel()
	g := waitStage(open(t, serve(t).address+"en/play/clock-jump", smallScreens[0]))
	g.enterOn(".lock-fold")
	g.waitForText(lockRow("own")+"[aria-pressed=true][data-state=breaks]:first-child", "clock")
	g.openRow("pause")
	if g.visible(lockRow("own")) {
		t.Error("on a phone, other rows stand between the open row and its chart")
	}
	g.enterOn(lockRow("pause"))
	g.waitOnScreen(lockRow("own") + "[aria-pressed=true]")
}

func TestPanelNeverShowsStaleRows(t *testing.T) {
	t.Parallel()
	g := waitStage(open(t, serve(t).address+"en/play/first-lock", laptopScreen))
	g.enterOn(".lock-fold")
	g.waitForText(lockRow("pause"), "Breaks")
	eval[bool](g.tab, `(real => {
		window.held = [];
		window.fetch = (url, {signal}) => url.includes("only=") ? real(url)
			: new Promise((resolve, fail) => held.push({signal, fail, answer: () => real(url).then(resolve)}));
		return true;
	})(fetch)`)
	for i, ttl := range []string{"20s", "40s"} {
		g.enterField("ttl", ttl)
		g.wait(fmt.Sprint("held.length === ", i+1))
		g.waitForText(lockRow("pause"), "Testing")
	}
	if !eval[bool](g.tab, `held[0].answer().then(() => (held[1].fail(), held[0].signal.aborted))`) {
		t.Error("the older request was not canceled")
	}
	g.waitForText(".lock-status", "not been tested")
	if g.count(".lock-row[data-state=breaks]") > 0 {
		t.Error("the rows of an earlier lock are shown")
	}
	g.enterOn(".lock-status button")
	g.wait("held.length === 3")
	eval[bool](g.tab, `held[2].answer().then(() => true)`)
	g.waitForText(lockRow("pause"), "Breaks")
}

func TestPanelConcludesAndUndoTakesItBack(t *testing.T) {
	t.Parallel()
	g := waitStage(open(t, serve(t).address+"en/play?setup=single&ttl=60s&work=10min", laptopScreen))
	g.waitOnScreen(".lock-conclusion[data-kind=watchdog][aria-busy=false] a[href$='/cheat-sheet#checklist']")
	g.enterOn(".lock-conclusion button")
	g.waitOnScreen(".lock-conclusion[data-kind=breaks][aria-busy=false]:focus a[href$='#decide']")
	g.waitOnScreen(".lock-conclusion a[href$='/cheat-sheet#checklist']")
	g.waitReadable("setup=single&ttl=30s&work=600s&watchdog=on")
	g.waitInViewport(lockRow("split"))

	g.useTool("[data-do=undo]")
	g.waitReadable("setup=single&ttl=60s&work=600s")
	g.waitOnScreen(".lock-conclusion[data-kind=watchdog][aria-busy=false]")
}

func TestPanelCountsWhatBreaksAndTurnsOnFencing(t *testing.T) {
	t.Parallel()
	g := waitStage(open(t, serve(t).address+"en/play?setup=sentinel&ttl=30s&work=8s", laptopScreen))
	g.waitForText(".lock-conclusion[aria-busy=false] > b", "4 faults still break")
	g.enterOn(".lock-conclusion button")
	g.waitOnScreen(".lock-conclusion[data-kind=keep][aria-busy=false]:focus")
	g.wait(`location.search.includes("fencing=on") && !document.querySelector(".lock-row[data-state=breaks]")`)
}

func TestPanelsButtonKeepsTheSlowedShop(t *testing.T) {
	t.Parallel()
	g := waitStage(open(t, serve(t).address+"en/play?setup=sentinel&ttl=5s&timings=slowed", laptopScreen))
	g.waitOnScreen(".lock-conclusion[data-kind=longer][aria-busy=false]")
	g.enterOn(".lock-conclusion button")
	g.waitOnScreen(".lock-conclusion[data-kind=breaks][aria-busy=false]")
	g.wait(`location.search.includes("ttl=15s") && location.search.includes("timings=slowed")`)
	g.waitForText(lockRow("down"), "Breaks")
}

func TestPanelGivesUpAnOldChart(t *testing.T) {
	t.Parallel()
	g := waitStage(open(t, serve(t).address+"en/play?setup=single&ttl=30s&work=2s", laptopScreen))
	g.waitForText(lockRow("pause"), "Breaks")
	eval[bool](g.tab, `(real => {
		window.sheets = [];
		window.fetch = (url, options) => url.includes("/sheet") ? new Promise(() => sheets.push(options.signal))
			: window.offline ? Promise.reject(new Error("offline")) : real(url, options);
		return true;
	})(fetch)`)
	g.openRow("slow")
	g.wait("sheets.length > 0")
	g.openRow("pause")
	g.wait("sheets[0].aborted && !sheets.at(-1).aborted")

	eval[bool](g.tab, "window.offline = true")
	g.enterOn(fencingSwitch)
	g.waitForText(".lock-status", "not been tested")
	g.wait(`sheets.every(({aborted}) => aborted) && getComputedStyle(document.querySelector(".frame-picture")).opacity < 1`)
	eval[bool](g.tab, `window.offline = false, dispatchEvent(new Event("online"))`)
	g.waitOnScreen(lockRow("pause") + "[data-state=fenced]")
}

func TestPanelRowReachesARoom(t *testing.T) {
	t.Parallel()
	room := openRoom(t, serve(t), "en/play/shop")
	viewer := room.join(t, "en", phone)
	room.presenter.openRow("pause")
	viewer.waitForText(".answer", "sold twice")

	// The projector follows a drag as it happens, and the room gets the position at which it ends.
	projector := room.presenter.openSibling(room.frontend.address + "en/room/" + room.code + "/screen")
	projector.waitInViewport(shownSheet + " .overlap")
	room.presenter.wait(`document.querySelector("` + shownSheet + `")`)
	eval[bool](room.presenter.tab, `(input => (input.parentElement.dispatchEvent(new Event("gotpointercapture")), input.value = 0, input.dispatchEvent(new Event("input"))))(document.querySelector(".strips input"))`)
	projector.waitForText("[data-sheet] .sheet-answer", "intact")
	eval[bool](room.presenter.tab, `document.querySelector(".strips").dispatchEvent(new Event("lostpointercapture"))`)
	viewer.waitForText(".answer", "No damage")
	viewer.wait(`document.querySelector("` + shownSheet + ` input")?.value === "0"`)
}
