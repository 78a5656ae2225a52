package stage

import "lockstep/web/board"

// tabs returns the page's views. On the code page, the editor replaces the code view.
func (s *Stage) tabs() []string {
	if s.history.defaultRun.Program() != "" && s.room.code == "" && s.challenge.Name == "" {
		return board.Tabs[:TabCode-TabTopology]
	}
	return board.Tabs[:]
}

func (s *Stage) chooseTab(tab string) {
	s.tab = tab
	s.showTab()
	s.writeAddress(false)
}

// stepTab selects the next or previous tab and focuses its button.
func (s *Stage) stepTab(to string) {
	tabs := s.tabs()
	s.chooseTab(tabs[(s.tabIndex+len(tabs)+direction(to))%len(tabs)])
	s.view.Focus(TabTopology + Part(s.tabIndex))
}

// showTab shows the selected tab, or the first if the selection is unknown.
func (s *Stage) showTab() {
	chosen := 0
	for i, name := range s.tabs() {
		if name == s.tab {
			chosen = i
		}
	}
	s.view.SetAttr(Whole, "data-tab", board.Tabs[chosen])
	s.tabIndex = chosen
	for i := range board.Tabs {
		button, selected, index := TabTopology+Part(i), "false", "-1"
		if i == chosen {
			selected, index = "true", "0"
		}
		s.view.SetAttr(button, "aria-selected", selected)
		s.view.SetAttr(button, "tabindex", index)
	}
}
