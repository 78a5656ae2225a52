package site

import (
	"cmp"
	"fmt"
	"net/http"
	"net/netip"
	"net/url"
	"strconv"
	"strings"

	"lockstep/server/classroom/teachmode"
	"lockstep/server/connections/clientaddr"
	"lockstep/server/course/lesson"
	"lockstep/sim/scenario"
	"lockstep/web/text/phrase"
)

// PageLayout supplies the data that layout.html needs on every page.
type PageLayout struct {
	common  View // the fields that depend on neither the page nor its language
	course  *lesson.Course
	library *scenario.Library
	phrases map[string]phrase.Catalog
	viewers viewers
	laptop  *teachmode.Laptop // nil except under lockstep teach

}

func newPageLayout(c *Config) *PageLayout {
	return &PageLayout{course: c.Course, library: c.Library, phrases: c.Phrases, viewers: newViewers(c.Phrases), laptop: c.Laptop, common: View{
		HasRooms:     c.Rooms != nil,
		Classes:      c.KeptClasses() != nil,
		Model:        c.Model,
		WatchVersion: c.WatchVersion,
		PublicURL:    strings.TrimSuffix(c.URL, "/"),
		course:       c.Course,
		assets:       c.Assets,
	}}
}

// View returns a new view with the data common to all pages. The rest argument is the page's
// path relative to the language root.
func (l *PageLayout) View(lang, rest string) *View {
	v := l.common
	v.Lang, v.Phrases = lang, l.phrases[lang]
	v.Root = strings.Repeat("../", 1+strings.Count(rest, "/"))
	v.setPreview("", "")
	v.HasCheatSheet = l.course != nil && l.course.HasReference(lang, lesson.CheatSheetPage)
	v.HasShipPage = l.course != nil && l.course.HasReference(lang, shipPage)
	if l.course != nil {
		v.Rounds = newRoundsEntry(l.course, lang)
		v.EndsAtSignOut = l.isInTalk(lang, rest)
	}
	v.Programs = l.library != nil && l.library.ProgramsEnabled()
	for _, other := range phrase.Languages {
		v.Languages = append(v.Languages, translation{
			Lang: other, Name: endonyms[other].name, Short: endonyms[other].short,
			Address: v.Root + other + "/" + rest, Current: other == lang,
		})
	}
	return &v
}

// isInTalk reports whether a path below the language's root is that of a talk, or of one of its challenges.
func (l *PageLayout) isInTalk(lang, rest string) bool {
	inLesson, ok := strings.CutPrefix(rest, "lesson/")
	if !ok {
		return false
	}
	slug, _, _ := strings.Cut(inLesson, "/")
	found, ok := l.course.Lesson(lang, slug)
	return ok && found.Talk != nil
}

// viewerIn returns the player's data for a language.
func (l *PageLayout) viewerIn(lang string) *viewerData { return l.viewers[lang] }

// RootURL returns the server's public URL with a trailing slash: the configured one, or else
// the request's origin. On the instructor's laptop, the address for phones replaces localhost.
func (l *PageLayout) RootURL(r *http.Request) string {
	if l.common.PublicURL != "" {
		return l.common.PublicURL + "/"
	}
	if l.laptop != nil && teachmode.IsLocal(r) {
		return cmp.Or(l.laptop.URL(), clientaddr.Origin(r)+"/")
	}
	return clientaddr.Origin(r) + "/"
}

// UnreachableNotice says why phones cannot open a result of [PageLayout.RootURL], or returns "" if they can.
func (l *PageLayout) UnreachableNotice(phrases phrase.Catalog, root string) string {
	switch {
	case !isLoopbackURL(root):
		return ""
	case l.laptop == nil || l.common.PublicURL != "": // the advice of lockstep teach would not help
		return phrases.Say("site.class.loopback")
	case l.laptop.OnlyLoopback():
		return phrases.Say("site.teach.loopback", "port", strconv.Itoa(int(l.laptop.Port)))
	}
	return phrases.Say("site.teach.offline")
}

// renderEach renders a page in every language, calling fill to supply its data. The name is
// the page's path and part of its phrase keys.
func renderEach[D pageData](l *PageLayout, t pageTemplate[D], name string, fill func(*View) D) (_ map[string]*Page, err error) {
	pages := make(map[string]*Page)
	for _, lang := range phrase.Languages {
		v := l.View(lang, name)
		v.Phrases = withNonBreakingUnits(v.Phrases)
		v.Title = v.Say("site."+name) + " · Lockstep"
		v.Description = v.Say("site." + name + ".link")
		v.Main, v.Canonical, v.Translations = name, lang+"/"+name, v.Languages
		if pages[lang], err = t.Render(fill(v)); err != nil {
			return nil, fmt.Errorf("page %s/%s: %w", lang, name, err)
		}
	}
	return pages, nil
}

// isLoopbackURL reports whether a URL can be opened only on the machine that serves it.
func isLoopbackURL(address string) bool {
	u, err := url.Parse(address)
	if err != nil {
		return false
	}
	ip, err := netip.ParseAddr(u.Hostname())
	return (err == nil && ip.IsLoopback()) || u.Hostname() == "localhost" || strings.HasSuffix(u.Hostname(), ".localhost")
}
