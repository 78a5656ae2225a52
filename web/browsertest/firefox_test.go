//go:build browser

package browsertest

import "testing"

func TestFirefoxSmoke(t *testing.T) {
	t.Parallel()
	address := serve(t).address
	f := startFirefox(t)

	f.open(address + "en/")
	f.wait(`document.querySelector(".home-captions li + .shown")`)
	f.wait(homeLayoutProblems + ".length === 0")
	f.click(homeLastStep)
	f.wait(homeEndsWith("charged twice"))
	f.click("[role=switch]")
	f.wait(homeEndsWith("charged once"))

	f.open(address + "zh/lesson/why-a-distributed-lock")
	f.click("[data-do=continue]")
	f.wait(`document.querySelector(".guided[data-mode=paused] .guide-step")?.textContent.startsWith("2/")`)

	f.open(address + "ms/play/late-charge?view=full")
	f.wait(`document.querySelector("#stage[data-mode=paused]")`)
	f.click("#stage [data-do=share]")
	f.wait(`document.getElementById("embed-html").value.includes("/ms/embed/r=")`)
	f.wait("(await " + exportedSVG + `).includes("invoice-42")`)
}
