package site

import (
	"strings"

	"lockstep/server/course/lesson"
	"lockstep/server/course/tutor/model"
	"lockstep/web/text/phrase"
)

// View is the data for layout.html and the "Ask" panel. Each page's own type embeds it.
type View struct {
	Lang         string
	Title        string
	Description  string
	Root         string        // relative URL of the server's root
	Canonical    string        // the page's path from the server's root; empty for an error page
	Languages    []translation // the same page in each language
	Translations []translation // the languages in which the content is translated
	Main         string        // id of the main element, for the skip link and the menu
	Preview      *linkPreview  // nil for none

	// A page chooses its header, panels and scripts.
	Embedded      bool // it has no header, and its links open in a new tab
	CompactHeader bool
	HidesJoinLink bool
	KeepsFragment bool // the language links keep the address's fragment
	HasAsk        bool
	Searches      bool   // it is for reading, so the header's button for that panel says Search
	AskPlace      string // the lesson that it belongs to, as SLUG or SLUG/BLOCK
	LoadsProgress bool
	ChecksProxy   bool   // a page with the player always does
	WatchVersion  string // see Config.WatchVersion

	// EndsAtSignOut marks a page that may show or hold something of an instructor's. It is requested again
	// when its browser signs out: see web/static/page/sign-out.js.
	EndsAtSignOut bool

	Viewer       *viewerData // nil if the page does not load the player
	TextFirst    bool        // the player loads at low priority
	MayRedirect  bool        // page.js may leave the page, so the player is not preloaded
	FirstRequest string      // the frame that requests a run while the player loads, in base64

	// These fields describe the server and its course.
	Classes       bool
	HasRooms      bool
	Programs      bool // it runs learners' programs
	HasCheatSheet bool
	HasShipPage   bool
	Rounds        *roundsEntry // nil without rounds
	Model         *model.Tutor // nil if no language model is configured
	PublicURL     string       // the server's root without a trailing slash, if known

	course  *lesson.Course
	Phrases phrase.Catalog
	assets  Assets
}

func (v *View) base() *View { return v }

// translation links to the page in one language.
type translation struct {
	Lang, Name, Short string
	Address           string // relative to the page
	Current           bool
}

// Say returns the phrase for key in the page's language.
func (v *View) Say(key string, args ...string) string { return v.Phrases.Say(key, args...) }

// LoadsProxyCheck reports whether the page loads proxy.js.
func (v *View) LoadsProxyCheck() bool { return v.Viewer != nil || v.ChecksProxy }

// Asset returns the relative URL of an asset.
func (v *View) Asset(name string) string {
	return v.Root + strings.TrimPrefix(v.assets.Path(name), "/")
}

// Absolute returns the URL of an address that starts with Root. If the public URL is not
// configured, [withOrigin] completes the result for each request.
func (v *View) Absolute(address string) string {
	return v.PublicURL + "/" + strings.TrimPrefix(address, v.Root)
}

// translationsOf returns the page's language links for which l has a translation.
func (v *View) translationsOf(l *lesson.Lesson) (list []translation) {
	for _, t := range v.Languages {
		for _, have := range l.Translations {
			if have.Lang == t.Lang {
				list = append(list, t)
			}
		}
	}
	return list
}
