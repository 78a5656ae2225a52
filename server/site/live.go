package site

import (
	"cmp"
	"html/template"

	"lockstep/server/room"
)

// showDemo makes a room page show a running system and its prediction in place of the scene.
func showDemo(page *view, demo *room.Demo) {
	title := page.Say("livepage.title." + demo.Kind)
	page.Room.Live, page.Room.Notice, page.Stage.Title = demo, "", title
	page.Title, page.Description = title+" · Lockstep", ""
	if q := demo.Question; q != nil {
		page.Room.Predictions = []roomQuestion{{ID: q.ID, Ask: template.HTML(cmp.Or(q.Ask[page.Lang], q.Ask["en"]))}}
	}
}
