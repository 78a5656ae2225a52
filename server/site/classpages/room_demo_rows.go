package classpages

import (
	"html/template"
	"slices"

	"lockstep/server/course/deck"
	"lockstep/server/course/demolist"
	"lockstep/server/live/livepage"
	"lockstep/web/text/phrase"
)

// placeDemos gives the live demos their rows in a lesson's outline. menu is nil if the page cannot
// start any.
//
//	the demo is       it can start        it cannot start
//	the lesson's own  shown by default    shown by default if it is scripted, and otherwise as below
//	any other         an optional row     an optional row if the room has chosen it, and otherwise none
//
// The row of a scripted demo is also a screen that shows an earlier run, because a demo can fail to start,
// and a room can outlive its server's --demos. The audience needs that screen, so every page calls this
// without a menu. The owner's pages then call it again with theirs, which updates the rows that exist.
func (c *roomContent) placeDemos(req *roomRequest, rows []roomSlide, menu *demoMenu) []roomSlide {
	l, ok := c.course.Lesson(req.lang, req.lesson())
	if !ok {
		return rows
	}
	say := c.phrases[req.lang]
	canStart := menu != nil
	isOwn := func(name string) bool { return slices.Contains(l.LiveDemos, name) }
	others := slices.DeleteFunc(demolist.Names(), isOwn)

	for _, name := range slices.Concat(l.LiveDemos, others) {
		demo, _ := demolist.Find(name)
		key := deck.DemoPrefix + name

		shownByDefault := isOwn(name) && (canStart || demo.Scripted)
		isChosen := req.outlines[l.Slug][key]
		if !canStart && !shownByDefault && !isChosen {
			continue
		}

		var at int
		rows, at = findOrInsertDemo(req, rows, key)

		row := rows[at]
		row.Demo = name
		row.Title = say.Say("room.demo.name." + name)
		row.Optional = !shownByDefault
		row.Unavailable = !canStart
		if canStart && menu.Simulated && demo.Scripted {
			row.SimulatedHeading = say.Say("demo.simulated.heading", "demo", row.Title)
		}
		if demo.Scripted && row.Earlier == "" {
			row.Name = key
			row.Earlier = c.earlierRun(req.lang, name)
		}
		rows[at] = row

		if canStart && demo.Prediction != "" && !row.NoPoll {
			rows = slices.Insert(rows, at+1, demoPredictionRow(say, req.lang, demo, row))
		}
	}
	return rows
}

// findOrInsertDemo returns the rows and the index of the demo with the given key. If neither the talk nor
// an earlier call has placed the demo, it inserts a blank row for it.
func findOrInsertDemo(req *roomRequest, rows []roomSlide, key string) (_ []roomSlide, at int) {
	at = slices.IndexFunc(rows, func(row roomSlide) bool { return row.Key == key })
	if at >= 0 {
		return rows, at
	}

	at = demoPosition(rows)
	blank := roomSlide{Kind: demoRow, Key: key, Scene: sceneAt(req, rows, at)}
	return slices.Insert(rows, at, blank), at
}

// demoPosition returns the index for a new demo: before the summary, unless a figure that is not folded
// follows the summary, and otherwise last.
func demoPosition(rows []roomSlide) int {
	summary := slices.IndexFunc(rows, func(row roomSlide) bool { return row.Kind == deck.Summary })
	isUnfoldedFigure := func(row roomSlide) bool { return row.Kind == deck.Figure && !row.Folded }
	if summary < 0 || slices.ContainsFunc(rows[summary:], isUnfoldedFigure) {
		return len(rows)
	}
	return summary
}

// sceneAt returns the scene that a screen covers if it is inserted at an index.
func sceneAt(req *roomRequest, rows []roomSlide, at int) int {
	for _, row := range slices.Backward(rows[:at]) {
		if !row.Folded {
			return row.Scene
		}
	}
	return req.topic
}

// demoPredictionRow returns the row of the poll in which the room predicts a demo's outcome. It follows
// parent, the demo's own row.
func demoPredictionRow(say phrase.Catalog, lang string, demo demolist.Demo, parent roomSlide) roomSlide {
	return roomSlide{
		Slide:    deck.Slide{Kind: predictionRow, Heading: say.Say("room.poll.predict")},
		Key:      parent.Key + "/prediction",
		Name:     parent.Name,
		Scene:    parent.Scene,
		Title:    parent.Title,
		Printed:  printDemoPrediction(say, lang, demo),
		Demo:     parent.Demo,
		Optional: parent.Optional,
	}
}

// earlierRun draws the stored run of a demo. It logs a failure, and returns "".
func (c *roomContent) earlierRun(lang, demo string) template.HTML {
	run, err := livepage.LoadEarlierRun(demo)
	if err != nil {
		c.log.Error("site: cannot load an earlier run", "demo", demo, "err", err)
		return ""
	}
	return run.Slide(c.phrases[lang], lang, "earlier-"+demo)
}

// showsEarlierRun reports whether the row is an ordinary screen, because its demo cannot start.
func (s roomSlide) showsEarlierRun() bool { return s.Unavailable && s.Earlier != "" }
