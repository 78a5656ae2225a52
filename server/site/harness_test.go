package site

import (
	"bytes"
	"context"
	"encoding/xml"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"lockstep/server/course/lesson"
	"lockstep/server/site/sitetest"
	"lockstep/sim/lock"
	"lockstep/sim/run"
	"lockstep/sim/trace"
)

// noClassroom leaves out the pages of package classpages, which has its own tests.
func noClassroom(*http.ServeMux, *Config, Shared) TalkGuard { return publicTalks{} }

type publicTalks struct{}

func (publicTalks) IsPrivate(*lesson.Lesson) bool { return false }
func (publicTalks) TakesToken() bool              { return false }

func (publicTalks) Guard(w http.ResponseWriter, r *http.Request, _ string, next http.Handler) {
	next.ServeHTTP(w, r)
}

// testSite is a site together with the Config that it was built from.
type testSite struct {
	*Site
	config Config
}

func buildSite(t *testing.T, c Config) *testSite {
	t.Helper()
	s, err := New(c, noClassroom)
	if err != nil {
		t.Fatal(err)
	}
	return &testSite{s, c}
}

// newSite returns a site with two lessons, the second only in English, and its log.
func newSite(t *testing.T) (*testSite, *bytes.Buffer) {
	t.Helper()
	return newSiteWith(t, func(*Config) {})
}

// newSiteWith is like newSite, but first passes the Config to a callback that can edit it.
func newSiteWith(t *testing.T, change func(c *Config)) (*testSite, *bytes.Buffer) {
	t.Helper()
	var log bytes.Buffer
	content := sitetest.NewContent(t)
	config := Config{
		Course:   content.Course,
		Glossary: content.Glossary,
		Phrases:  content.Phrases,
		Matrix:   content.Matrix,
		Library:  content.Library,
		Habits:   content.Pitfalls,
		Groups:   content.Groups,
		Runs:     content.Runs,
		Source:   lock.Source,
		Assets:   sitetest.Assets{},
		Socket:   http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { io.WriteString(w, "socket") }),
		Log:      slog.New(slog.NewTextHandler(&log, nil)),
	}
	change(&config)
	return buildSite(t, config), &log
}

func get(h http.Handler, path string, header ...string) *httptest.ResponseRecorder {
	return sendRequest(h, http.MethodGet, path, header...)
}

func sendRequest(h http.Handler, method, path string, header ...string) *httptest.ResponseRecorder {
	r := httptest.NewRequest(method, path, nil)
	for i := 0; i < len(header); i += 2 {
		r.Header.Set(header[i], header[i+1])
	}
	w := httptest.NewRecorder()
	h.ServeHTTP(w, r)
	return w
}

// pagePaths covers each kind of public page.
var pagePaths = []string{
	"/en/", "/ms/", "/zh/",
	"/en/lesson/first", "/ms/lesson/first", "/zh/lesson/first",
	"/en/lesson/second", "/ms/lesson/second", "/zh/lesson/second",
	"/en/matrix", "/ms/matrix", "/zh/matrix",
	"/en/libraries", "/ms/libraries", "/zh/libraries",
	"/en/play", "/ms/play", "/zh/play",
	"/en/glossary", "/ms/glossary", "/zh/glossary",
	"/en/play/redlock", "/ms/play/redlock", "/zh/play/redlock", "/en/play/S1.D",
	brokenRun("en"), brokenRun("ms"), brokenRun("zh"),
}

// brokenRun returns the path of a run in which two clients charge the same invoice.
func brokenRun(lang string) string { return "/" + lang + "/run/" + (&run.Run{Scenario: "S1.D"}).Link() }

// element is a start tag, with the text directly after it.
type element struct {
	name string
	attr map[string]string
	text string
}

func (e element) String() string { return "<" + e.name + "> " + e.text }

// parseHTML returns a page's start tags. The pages are close enough to XML for its decoder.
func parseHTML(t *testing.T, html string) []element {
	t.Helper()
	d := xml.NewDecoder(strings.NewReader(html))
	d.Strict, d.AutoClose, d.Entity = false, xml.HTMLAutoClose, xml.HTMLEntity
	var list []element
	for {
		tok, err := d.Token()
		switch tok := tok.(type) {
		case xml.StartElement:
			e := element{name: strings.ToLower(tok.Name.Local), attr: make(map[string]string)}
			for _, a := range tok.Attr {
				e.attr[strings.ToLower(a.Name.Local)] = a.Value
			}
			list = append(list, e)
		case xml.CharData:
			if len(list) > 0 && list[len(list)-1].text == "" {
				list[len(list)-1].text = strings.TrimSpace(string(tok))
			}
		}
		if err == io.EOF {
			return list
		} else if err != nil {
			t.Fatal(err)
		}
	}
}

func find(list []element, name, attr, value string) (element, bool) {
	for _, e := range list {
		if got, ok := e.attr[attr]; e.name == name && (attr == "" || ok && got == value) {
			return e, true
		}
	}
	return element{}, false
}

// lendTrace implements a fake's Lend with its Trace.
func lendTrace(ctx context.Context, fake Runs, link string, read func([]trace.Event)) error {
	t, err := fake.Trace(ctx, link)
	if err == nil {
		read(t.Events)
	}
	return err
}
