package site

import (
	"net/http"
	"slices"
	"strconv"
	"strings"

	"lockstep/web/phrase"
)

// endonyms are the languages' own names, long and short.
var endonyms = map[string]struct{ name, short string }{
	"en": {"English", "EN"},
	"ms": {"Bahasa Melayu", "MS"},
	"zh": {"中文", "中文"},
}

func isSupportedLang(lang string) bool { return slices.Contains(phrase.Languages[:], lang) }

// langOf returns the first segment of the request's path, which may not be a supported
// language.
func langOf(r *http.Request) string {
	lang, _, _ := strings.Cut(strings.TrimPrefix(r.URL.Path, "/"), "/")
	return lang
}

// preferredLang returns the supported language that ranks highest in Accept-Language, or
// English.
func preferredLang(r *http.Request) string {
	best, bestQ := phrase.Languages[0], 0.0
	for item := range strings.SplitSeq(strings.Join(r.Header.Values("Accept-Language"), ","), ",") {
		tag, params, _ := strings.Cut(item, ";")
		lang, _, _ := strings.Cut(strings.ToLower(strings.TrimSpace(tag)), "-")
		if q := qValue(params); q > bestQ && isSupportedLang(lang) {
			best, bestQ = lang, q
		}
	}
	return best
}

// qValue returns the q parameter of an Accept-* item: 1 if absent, 0 if invalid.
func qValue(params string) float64 {
	for p := range strings.SplitSeq(params, ";") {
		name, value, _ := strings.Cut(p, "=")
		if strings.EqualFold(strings.TrimSpace(name), "q") {
			q, err := strconv.ParseFloat(strings.TrimSpace(value), 64)
			if err != nil || !(q >= 0 && q <= 1) {
				return 0
			}
			return q
		}
	}
	return 1
}
