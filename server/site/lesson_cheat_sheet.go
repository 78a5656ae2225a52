package site

import (
	"net/http"

	"lockstep/server/lesson"
	"lockstep/web/phrase"
)

// registerCheatSheet routes the cheat sheet, if the course has one.
func (lp *lessonPages) registerCheatSheet(mux *http.ServeMux) error {
	t, err := parseTemplates("cheat-sheet.html")
	if err != nil {
		return err
	}
	for _, lang := range phrase.Languages {
		sheet := lp.course.CheatSheet(lang)
		if sheet == nil {
			continue
		}
		path := lang + "/" + lesson.CheatSheetPage
		mux.Handle("GET /"+path, lazyView(lp.errors, t, lesson.CheatSheetPage, func() (*view, error) {
			v := lp.layout.view(lang, lesson.CheatSheetPage)
			v.Title, v.Description = sheet.Title+" · Lockstep", sheet.Summary
			v.Main, v.Canonical, v.Translations = "cheat-sheet", sheet.Lang+"/"+lesson.CheatSheetPage, v.translationsOf(sheet)
			var err error
			v.Lesson, err = sheet.Played()
			return v, err
		}))
		mux.Handle("GET /"+path+"/{$}", movedTo("../"+lesson.CheatSheetPage))
	}
	return nil
}
