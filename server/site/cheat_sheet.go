package site

import (
	"net/http"

	"lockstep/server/lesson"
	"lockstep/web/phrase"
)

// handleCheatSheet routes the cheat sheet, if the course has one.
func (s *Site) handleCheatSheet() error {
	t, err := parseTemplates("cheat-sheet.html")
	if err != nil {
		return err
	}
	for _, lang := range phrase.Languages {
		sheet := s.config.Course.CheatSheet(lang)
		if sheet == nil {
			continue
		}
		path := lang + "/" + lesson.CheatSheetPage
		s.mux.Handle("GET /"+path, lazyView(s.errors, t, lesson.CheatSheetPage, func() (*view, error) {
			v := s.layout.view(lang, lesson.CheatSheetPage)
			v.Title, v.Description = sheet.Title+" · Lockstep", sheet.Summary
			v.Main, v.Canonical, v.Translations = "cheat-sheet", sheet.Lang+"/"+lesson.CheatSheetPage, v.translationsOf(sheet)
			var err error
			v.Lesson, err = sheet.Played()
			return v, err
		}))
		s.mux.HandleFunc("GET /"+path+"/{$}", func(w http.ResponseWriter, r *http.Request) {
			redirect(w, r, "../"+lesson.CheatSheetPage, http.StatusMovedPermanently)
		})
	}
	return nil
}
