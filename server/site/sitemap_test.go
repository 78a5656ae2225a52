package site

import (
	"encoding/xml"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
)

func readSitemap(t *testing.T, s *testSite, origin string) []string {
	t.Helper()
	w := get(s, origin+"/sitemap.xml")
	var set struct {
		XMLName   xml.Name `xml:"http://www.sitemaps.org/schemas/sitemap/0.9 urlset"`
		Locations []string `xml:"url>loc"`
	}
	if err := xml.Unmarshal(w.Body.Bytes(), &set); err != nil || !strings.HasPrefix(w.Header().Get("Content-Type"), "application/xml") {
		t.Fatalf("status %d, headers %v: %v", w.Code, w.Header(), err)
	}
	return set.Locations
}

func TestSitemapListsCanonicalPages(t *testing.T) {
	const origin = "http://one.test"
	s, _ := newSite(t)
	listed := readSitemap(t, s, origin)
	if robots := get(s, origin+"/robots.txt").Body.String(); !strings.Contains(robots, "\nSitemap: "+origin+"/sitemap.xml\n") {
		t.Errorf("robots.txt is %q", robots)
	}
	for _, path := range []string{"/en/", "/ms/glossary", "/zh/lesson/first", "/en/lesson/second", "/ms/play/redlock", "/docs/", "/docs/check"} {
		if !slices.Contains(listed, origin+path) {
			t.Errorf("%s is missing from %q", path, listed)
		}
	}
	// Rooms, classes and progress have no canonical address, and an untranslated lesson has another.
	for _, address := range listed {
		if strings.Contains(address, "/play/") && !strings.HasSuffix(address, "/redlock") {
			continue // each one plays a run
		}
		w := get(s, address)
		link, _ := find(parseHTML(t, w.Body.String()), "link", "rel", "canonical")
		page, _ := url.Parse(address)
		if canonical, _ := page.Parse(link.attr["href"]); w.Code != http.StatusOK || link.attr["href"] == "" || canonical.String() != address {
			t.Errorf("%s: status %d, canonical address %q", address, w.Code, link.attr["href"])
		}
	}
}

func TestSearchEnginesGetTheRequestsOwnOrigin(t *testing.T) {
	check := func(s *testSite, origin, root string) {
		t.Helper()
		for _, address := range readSitemap(t, s, origin) {
			if !strings.HasPrefix(address, root) {
				t.Fatalf("the sitemap at %s lists %s", origin, address)
			}
		}
		for path, want := range map[string][]string{
			"/zh/":                       {"en/", "ms/", "zh/"},
			"/ms/lesson/first":           {"en/lesson/first", "zh/lesson/first"},
			"/en/play/redlock?view=full": {"en/play/redlock", "ms/play/redlock", "zh/play/redlock"},
		} {
			var got []string
			for _, e := range parseHTML(t, get(s, origin+path).Body.String()) {
				if e.name == "link" && e.attr["rel"] == "alternate" {
					got = append(got, e.attr["href"])
				}
			}
			if !slices.EqualFunc(got, want, func(got, want string) bool { return got == root+want }) {
				t.Errorf("%s%s links to %q, want %q below %s", origin, path, got, want, root)
			}
		}
	}
	s, _ := newSite(t)
	for _, origin := range []string{"http://one.test:8080", "https://a&b$1.test", "http://one.test:8080"} {
		check(s, origin, origin+"/")
	}
	if w := get(s, "http://"+strings.Repeat("a", 300)+".test/sitemap.xml"); w.Code != http.StatusBadRequest {
		t.Errorf("an overlong host got status %d", w.Code)
	}
	s, _ = newSiteWith(t, func(c *Config) { c.URL = "https://school.test/locks/" })
	check(s, "http://one.test", "https://school.test/locks/")
}
