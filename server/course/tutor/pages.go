package tutor

import (
	"math"
	"strings"
)

const (
	// A word counts as this many more uses in a heading or a listed question, and in a lesson's
	// title or summary.
	headingUses     = 2
	lessonTitleUses = 5

	// It takes many uses to show that a lesson is about an ordinary word, but one for a name.
	wordPadding = 5.0
	namePadding = 0.5

	sharpness = 1.25 // how fast a page's rating falls behind that of the likeliest
)

// pageCounts counts how often each page uses each term, in one language. The course uses its
// subjects, such as "release", in most sections, so their rarity says little about them. What sets
// them apart is that one lesson uses them far more often than the others do.
type pageCounts struct {
	uses  map[string]map[string]float64 // by term and page
	sizes map[string]float64            // by page
	total float64
}

func pageOf(url string) string {
	page, _, _ := strings.Cut(url, "#")
	return page
}

func (c *pageCounts) add(page string, terms []string, times float64) {
	for _, term := range terms {
		byPage := c.uses[term]
		if byPage == nil {
			byPage = map[string]float64{}
			c.uses[term] = byPage
		}
		byPage[page] += times
	}

	if len(terms) > 0 {
		added := times * float64(len(terms))
		c.sizes[page] += added
		c.total += added
	}
}

// evidence returns, for each page, the logarithm of how much more often it uses a word than its size
// would suggest, and the highest of those values. Both sides are padded, so that a few uses of a
// rare word prove little. uses counts the word by page, and total is the sum of those counts.
func (c *pageCounts) evidence(uses map[string]float64, total, padding float64) (byPage map[string]float64, best float64) {
	byPage = make(map[string]float64, len(c.sizes))
	for page, size := range c.sizes {
		expected := total * size / c.total
		byPage[page] = math.Log((uses[page] + padding) / (expected + padding))
		best = max(best, byPage[page])
	}
	return byPage, best
}

// likelyPages rates each page as the subject of a query, from 0 to 1 for the likeliest.
func likelyPages(query []keyword) map[string]float64 {
	pages := map[string]float64{}
	for _, k := range query {
		for page, evidence := range k.pages {
			pages[page] += evidence
		}
	}

	best := math.Inf(-1)
	for _, evidence := range pages {
		best = max(best, evidence)
	}
	for page, evidence := range pages {
		pages[page] = math.Exp(sharpness * (evidence - best))
	}
	return pages
}
