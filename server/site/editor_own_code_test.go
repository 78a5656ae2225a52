package site

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/server/checker/checkreport"
	"lockstep/server/course/tutor"
	"lockstep/server/testing/coursetest"
	"lockstep/sim/run"
	"lockstep/web/text/phrase"
)

const (
	redisPrelude = `const Redis = require("ioredis");
const redis = new Redis();
const UNLOCK = "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end";
`
	// jobBody is the body of a function that locks around its work.
	jobBody = `const key = "lock:job", token = crypto.randomUUID();
const ok = await redis.set(key, token, "PX", 5000, "NX");
if (!ok) return;
try { await jobs.perform(); } finally { await redis.eval(UNLOCK, 1, key, token); }
`
	inlineJob = redisPrelude + "const jobs = require('./jobs');\nasync function job(id) {\n" + jobBody + "}"

	// wrapperLock leaves its key to the driver.
	wrapperLock = redisPrelude + `async function withLock(key, fn) {
  const token = crypto.randomUUID();
  if (!await redis.set(key, token, "PX", 5000, "NX")) return;
  try { return await fn(); } finally { await redis.eval(UNLOCK, 1, key, token); }
}
module.exports = { withLock };`
)

func checkSource(t *testing.T, s *testSite, lang, source string) ProgramReply {
	t.Helper()
	return submit(t, s, "/"+lang+"/check", programRequest{Source: &source}, http.StatusOK)
}

func asJSON(t *testing.T, value any) string {
	t.Helper()
	text, err := json.Marshal(value)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// textsAboutRun returns everything that the server says about a run, by the kind of text.
func textsAboutRun(t *testing.T, s *testSite, lang, link string) map[string]string {
	t.Helper()
	ask := func(request tutor.Request) string {
		request.Run = link
		w := httptest.NewRecorder()
		s.ServeHTTP(w, httptest.NewRequest(http.MethodPost, "/"+lang+"/ask", strings.NewReader(asJSON(t, request))))

		var answer tutor.Answer
		if err := json.Unmarshal(w.Body.Bytes(), &answer); err != nil || w.Code != http.StatusOK {
			t.Fatalf("Ask: status %d, %v: %s", w.Code, err, w.Body)
		}
		answer.Hits = nil // they quote the lessons
		return asJSON(t, answer)
	}
	page := func(path string) string {
		w := get(s, "/"+lang+"/"+path)
		if w.Code != http.StatusOK {
			t.Fatalf("%.20s: status %d", path, w.Code)
		}
		markup := regexp.MustCompile(`(?s)<(script|style|template)\b.*?</(script|style|template)>|<[^>]*>`)
		return markup.ReplaceAllString(w.Body.String(), " ")
	}

	search := httptest.NewRequest(http.MethodPost, "/"+lang+"/explore", strings.NewReader("run="+url.QueryEscape(link)))
	search.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	found := httptest.NewRecorder()
	s.config.Checks.ServeHTTP(found, search)

	texts := map[string]string{
		"the editor's reply":    asJSON(t, submit(t, s, "/"+lang+"/code", programRequest{Link: link}, http.StatusOK)),
		"the run's page":        page("run/" + link),
		"the embed":             page("embed/r=" + link),
		"the search":            found.Body.String(),
		"Ask, about the result": ask(tutor.Request{}),
		"Ask, a typed question": ask(tutor.Request{Question: "what went wrong?", Failed: true}),
	}
	played, err := s.config.Runs.Trace(t.Context(), link)
	if err != nil {
		t.Fatal(err)
	}
	for seq := range played.Events {
		texts[fmt.Sprint("Ask, about event ", seq)] = ask(tutor.Request{Event: &seq})
	}
	return texts
}

func TestEditorNeverSpeaksOfAnInvoiceInADrivenRun(t *testing.T) {
	invoice := regexp.MustCompile(`(?i).{0,60}(invoice|\bcharge[ds]?\b|\b(un)?paid\b|invois|dicaj|dibayar|扣款|支付|账单).{0,60}`)
	s := newCheckingSite(t)
	for _, lang := range phrase.Languages {
		reply := checkSource(t, s, lang, wrapperLock)
		if reply.Check == nil || len(reply.Check.Limits) == 0 {
			t.Fatalf("%s: got %s, want a report with limits", lang, asJSON(t, reply))
		}

		texts := textsAboutRun(t, s, lang, reply.Check.Limits[0].Link)
		texts["the report"] = strings.ReplaceAll(asJSON(t, reply), checkreport.Guide, "") // the name of an anchor
		for _, kind := range slices.Sorted(maps.Keys(texts)) {
			if found := invoice.FindString(texts[kind]); found != "" {
				t.Errorf("%s, %s: got %q, want no word about an invoice", lang, kind, found)
			}
		}
	}
}

func TestEditorHeadlineNamesDifferentKeys(t *testing.T) {
	s := newCheckingSite(t)
	for name, source := range map[string]string{
		"an inline lock": strings.Replace(inlineJob, `"lock:job"`, "`lock:${id}:${Date.now()}`", 1),
		"a lock module":  strings.Replace(wrapperLock, "const token =", "key += crypto.randomUUID();\n  const token =", 1),
	} {
		const want = "The two clients used different keys"
		if reply := checkSource(t, s, "en", source); reply.Problem == nil || reply.Problem.Title != want {
			t.Errorf("%s: got %s, want the headline %q", name, asJSON(t, reply), want)
		}
	}
}

func TestEditorAdviceOnAnUnknownTTLWorks(t *testing.T) {
	const advice = "Replace it with the real TTL"
	s := newCheckingSite(t)

	fromEnv := strings.Replace(inlineJob, "5000", "process.env.LOCK_TTL", 1)
	if got := asJSON(t, checkSource(t, s, "en", fromEnv)); !strings.Contains(got, advice) {
		t.Errorf("got %s, want the advice %q", got, advice)
	}
	if got := checkSource(t, s, "en", inlineJob); got.Check == nil || got.Check.Outcome != "clean" {
		t.Errorf("after following the advice: got %s, want a pass", asJSON(t, got))
	}
}

func TestEditorAdviceNamesNoFlagWithoutItsCommand(t *testing.T) {
	// These need a flag or a project's files, or only the command prints them.
	commandOnly := regexp.MustCompile(`^driver\.(edit|suggestion|assume\.declared-client|refuse\.(not-a-number|unknown-client|swapped|needless-.*))$`)
	shownByEditor := regexp.MustCompile(`^(driver\.|check\.(gap|run|unreached|mutual-exclusion)\.)`)
	flag := regexp.MustCompile(`--[a-z]`)
	command := regexp.MustCompile(`lockstep (check|run)`)

	for _, lang := range phrase.Languages {
		catalog := withEditorAdvice(map[string]phrase.Catalog{lang: coursetest.Phrases(t, lang)})[lang]
		for key, text := range catalog {
			if !shownByEditor.MatchString(key) || commandOnly.MatchString(key) {
				continue
			}
			if flag.MatchString(text) && !command.MatchString(text) {
				t.Errorf("%s: %s is %q; add editor.instead.%[2]s", lang, key, text)
			}
		}
	}
}

func TestEditorAsksToWrapAFunctionsBody(t *testing.T) {
	s := newCheckingSite(t)
	for name, source := range map[string]string{
		"the body alone": jobBody,
		"with an import": "import Redis from 'ioredis';\n" + jobBody,
	} {
		for _, path := range []string{"/en/check", "/en/code"} {
			p := submit(t, s, path, programRequest{Source: &source}, http.StatusOK).Problem
			if p == nil || !strings.Contains(p.Advice, "outside a function. Wrap the code") {
				t.Errorf("%s, %s: got %+v, want the advice to wrap the code", name, path, p)
			}
		}
	}
}

func TestEditorAsksToWrapAMethod(t *testing.T) {
	s := newCheckingSite(t)
	for name, tt := range map[string]struct {
		source   string
		isMethod bool
	}{
		"an async method":      {"import Redis from 'ioredis';\nasync charge(id) {\n  await this.#redis.del(id);\n}", true},
		"a plain method":       {"charge(id) {\n  return id;\n}", true},
		"a decorated method":   {"@Post()\nprivate async charge(@Body() id: string): Promise<void> {}", true},
		"a missing comma":      {"const a = {\n  b: 1\n  charge() {}\n};", false},
		"a catch without try":  {"charge();\ncatch (e) {}", false},
		"a method in Java":     {"public void charge(String id) {\n}", false},
		"a function in Python": {"def charge(id):\n  return {}", false},
	} {
		p := submit(t, s, "/en/check", programRequest{Source: &tt.source}, http.StatusOK).Problem
		if p == nil || strings.Contains(p.Advice, "outside a class. Wrap the code") != tt.isMethod {
			t.Errorf("%s: got %+v, want the advice to wrap it: %v", name, p, tt.isMethod)
		}
	}
}

func TestEditorsRunIsNotTitledAfterTheScenariosLock(t *testing.T) {
	s := newCheckingSite(t)
	own := run.Run{Scenario: "first-lock", Params: []run.Param{{Name: run.ProgramParam, Value: blindRelease}}}
	for title, r := range map[string]run.Run{
		"A run of a JavaScript program":  own,
		"A basic Redis lock with SET NX": {Scenario: "first-lock"},
	} {
		for _, route := range []string{"/en/embed/r=", "/en/run/"} {
			if page := get(s, route+s.config.Library.Link(&r)).Body.String(); !strings.Contains(page, "<title>"+title) {
				t.Errorf("%s: want the title %q in %.400s", route, title, page)
			}
		}
	}
}
