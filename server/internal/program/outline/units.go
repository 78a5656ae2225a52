package outline

import (
	"regexp"
	"slices"
	"strings"
)

// The values of [Value.Unit].
const (
	SecondsUnit      = "s"
	MillisecondsUnit = "ms"
)

var (
	// paramTag captures the name and the description of a parameter.
	paramTag = regexp.MustCompile(`@param\s+(?:\{(?:[^{}]|\{[^{}]*\})*\}\s*)?\[?([\w$.]+)([^@]*)`)

	// These match "in seconds" and "(ms)", but not an example such as "30 seconds".
	inSeconds      = regexp.MustCompile(`(?i)(\bin\s+|\(|^[\s*/:\]-]*)(seconds|secs?)\b|\bdalam saat\b|(单位[为是:：]?|[(（])\s*秒`)
	inMilliseconds = regexp.MustCompile(`(?i)(\bin\s+|\(|^[\s*/:\]-]*)(milliseconds|millis|ms)\b|\bdalam milisaat\b|(单位[为是:：]?|[(（])\s*毫秒`)
)

// statedUnit returns the unit that a description gives, or "" if it gives none or both.
func statedUnit(description string) string {
	switch seconds := inSeconds.MatchString(description); {
	case seconds == inMilliseconds.MatchString(description):
		return ""
	case seconds:
		return SecondsUnit
	}
	return MillisecondsUnit
}

// docBefore returns the JSDoc comment just before a token, or "".
func (a *annotations) docBefore(at int) string {
	previous := a.tokens.At(at - 1)
	gap := a.source[previous.Offset+len(previous.Text) : a.tokens[at].Offset]
	start := strings.LastIndex(gap, "/**")
	if start < 0 {
		return ""
	}
	doc, _, _ := strings.Cut(gap[start:], "*/")
	return doc
}

// readUnits applies the JSDoc comment of the function whose first parameter is at an index.
func (a *annotations) readUnits(params []*Value, first int) {
	doc := ""
	for at := first - 1; doc == "" && at >= 0 && !slices.Contains([]string{";", ",", "{", "}", ")", "=>"}, a.tokens[at].Text); at-- {
		doc = a.docBefore(at)
	}
	for _, tag := range paramTag.FindAllStringSubmatch(doc, -1) {
		name, member, isMember := strings.Cut(tag[1], ".")
		for _, p := range params {
			named := p.Name == name || strings.TrimRight(p.Name, "0123456789") == name // esbuild may append a number
			if m := p.Member(member); isMember && m != nil && (named || p.Name == "") {
				m.Unit = statedUnit(tag[2])
			} else if !isMember && named {
				p.Unit = statedUnit(tag[2])
			}
		}
	}
}
