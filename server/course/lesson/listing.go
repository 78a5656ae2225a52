package lesson

import (
	"cmp"
	"sync"

	"lockstep/web/text/phrase"
)

// A Listing names a numbered lesson. Its fields are those of [Lesson] that come from the front matter,
// so a page can link to its neighbors without parsing the whole course.
type Listing struct {
	Slug, Title    string
	Part, PartName string
	TextLang       string
	Custom         bool
}

// list records the numbered lessons of each language, in order.
func (c *Course) list() {
	c.listings = make(map[string][]Listing)
	for _, lang := range phrase.Languages {
		for _, slug := range c.slugs {
			if l := c.version(lang, slug); !l.isUnnumbered() {
				c.listings[lang] = append(c.listings[lang], l.listing())
			}
		}
	}
}

func (l *Lesson) listing() Listing {
	return Listing{Slug: l.Slug, Title: l.Title, Part: l.Part, PartName: l.PartName, TextLang: l.TextLang, Custom: l.Custom}
}

// version returns a lesson in lang, or else its original. It may not have been parsed yet.
func (c *Course) version(lang, slug string) *Lesson {
	return cmp.Or(c.lessons[slug][lang], c.original(slug))
}

// Listings lists the lessons that [Course.Lessons] returns, without parsing them. The caller must not
// modify the result.
func (c *Course) Listings(lang string) []Listing {
	if listed, ok := c.listings[lang]; ok {
		return listed
	}
	return c.listings[phrase.Languages[0]]
}

// Lessons returns the numbered lessons in order, with the language fallback of [Course.Lesson].
func (c *Course) Lessons(lang string) []*Lesson { return c.Parsed(lang, c.Listings(lang)) }

// Parsed returns the listed lessons. It first parses the deferred ones, in parallel.
func (c *Course) Parsed(lang string, listed []Listing) []*Lesson {
	list := make([]*Lesson, len(listed))
	var parsing sync.WaitGroup
	for i, listing := range listed {
		list[i] = c.version(lang, listing.Slug)
		if list[i].parse != nil {
			parsing.Go(list[i].parse)
		}
	}
	parsing.Wait()
	return list
}
