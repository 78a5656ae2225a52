//go:build browser

package browsertest

import "testing"

func TestSlidersShowARestoredAttempt(t *testing.T) {
	t.Parallel()
	f, b := serve(t), blankTab(t, phone)
	const slider = `document.querySelector(".repair-sliders input")`
	address := f.address + "en/lesson/how-long/weather-the-storm"
	b.navigate(address)
	g := waitStage(b)
	chosen := eval[string](b, slider+`.stepUp(), `+slider+`.value`)
	g.changeRun(func() { g.clickOn(".repair-sliders button") })
	b.navigate(f.address + "en/glossary")
	b.navigate(address)
	b.wait(slider + `.value === "` + chosen + `" && ` + slider + `.defaultValue !== "` + chosen + `"`)
}
