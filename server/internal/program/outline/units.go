package outline

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"lockstep/server/internal/program/jsscan"
)

// The values of [Value.Unit].
const (
	SecondsUnit      = "s"
	MillisecondsUnit = "ms"
)

var (
	// paramTag captures the name and the description of a parameter.
	paramTag = regexp.MustCompile(`@param\s+(?:\{(?:[^{}]|\{[^{}]*\})*\}\s*)?\[?([\w$.]+)([^@]*)`)

	// unitInProse captures the name and the unit in "for `ttl` seconds" and "TTL is in ms".
	unitInProse = regexp.MustCompile("(?i)([a-z_$][\\w$]*)[`}]?:? (?:is )?(?:given )?(?:in )?\\(?(seconds|milliseconds|ms)\\b")

	// definition captures the name in "expire is the lifetime", "expire: the lifetime" and "expire 为过期时间".
	definition  = regexp.MustCompile("([A-Za-z_$][\\w$]*)`?(?: is | ialah | - | ?[:：为是]| ?表示)")
	endOfClause = regexp.MustCompile(`[.,;\n。；]|，\s*[A-Za-z]| and `)

	// conversion matches prose whose unit may be that of the command, and not of the parameter.
	conversion = regexp.MustCompile(`(?i)\bconver[ts]|\b(stored|sent) (in|as) (milli|sec|ms)|转换|换算|\b(redis|redlock|set|[ep]x|p?expire)\W+(expects|takes|wants|needs|requires|uses|stores)\b`)

	// These match "in seconds" and "(ms)", but not an example such as "30 seconds".
	inSeconds      = regexp.MustCompile(`(?i)(\bin\s+|\(|^[\s*/:\]-]*)(seconds|secs?)\b|\s\(s\)|\bdalam saat\b|(单位[为是:：]?|[(（])\s*秒`)
	inMilliseconds = regexp.MustCompile(`(?i)(\bin\s+|\(|^[\s*/:\]-]*)(milliseconds|millis|ms)\b|\bdalam milisaat\b|(单位[为是:：]?|[(（])\s*毫秒`)
)

// statedUnit returns the unit that a description gives, or "" if it gives none or both. It ignores
// what follows the mention of a conversion.
func statedUnit(description string) string {
	description = conversion.Split(description, 2)[0]
	switch seconds := inSeconds.MatchString(description); {
	case seconds == inMilliseconds.MatchString(description):
		return ""
	case seconds:
		return SecondsUnit
	}
	return MillisecondsUnit
}

// unitOfName returns the unit that ends a name such as Seconds or TTL_MS, or "".
func unitOfName(name string) string {
	words := jsscan.Words(name)
	if strings.HasSuffix(words, "milli seconds") {
		return MillisecondsUnit
	}
	return statedUnit(words[strings.LastIndex(words, " ")+1:])
}

// readOwnUnit applies the comments on the parameter or member that starts at an index.
func (a *annotations) readOwnUnit(v *Value, at int) {
	if !a.tokens.Match(at, "{") {
		before, after := a.commentsOn(at)
		v.Unit = cmp.Or(statedUnit(after), statedUnit(before), v.Unit)
		return
	}
	for i, end := at+1, a.tokens.Closing(at); i < end; i = a.tokens.Closing(i) + 1 {
		if m := v.Member(a.tokens[i].Text); m != nil && (i == at+1 || a.tokens.Match(i-1, ",")) {
			a.readOwnUnit(m, i)
		}
	}
}

// readUnits applies the comments of the function whose first parameter is at an index.
func (a *annotations) readUnits(params []*Value, first int) {
	if first < 0 {
		return
	}
	doc := ""
	for at := first - 1; doc == "" && at >= 0 && !slices.Contains([]string{";", ",", "{", "}", ")", "=>"}, a.tokens[at].Text); at-- {
		doc = a.commentBefore(at)
	}
	prose, _, _ := strings.Cut(doc, "@param")
	trailing, _ := a.endOfLine(first)
	if prose += "\n" + trailing; conversion.MatchString(prose) {
		prose = ""
	}
	mentions := unitInProse.FindAllStringSubmatch(prose, -1)
	for _, p := range params {
		for _, v := range append([]*Value{p}, p.Members...) {
			units := ""
			for _, mention := range mentions {
				if isNamed(v, mention[1]) {
					units += " in " + mention[2]
				}
			}
			v.Unit = cmp.Or(v.Unit, statedUnit(cmp.Or(units, definitionOf(v, prose))))
		}
	}
	for _, tag := range paramTag.FindAllStringSubmatch(doc, -1) {
		name, member, isMember := strings.Cut(tag[1], ".")
		for _, p := range params {
			named := isNamed(p, name)
			if m := p.Member(member); isMember && m != nil && (named || p.Name == "") {
				m.Unit = cmp.Or(statedUnit(tag[2]), m.Unit)
			} else if !isMember && named {
				p.Unit = cmp.Or(statedUnit(tag[2]), p.Unit)
			}
		}
	}
}

// definitionOf returns the clause of prose that says what a value is, or "".
func definitionOf(v *Value, prose string) string {
	for _, match := range definition.FindAllStringSubmatchIndex(prose, -1) {
		if isNamed(v, prose[match[2]:match[3]]) {
			return endOfClause.Split(prose[match[1]:], 2)[0]
		}
	}
	return ""
}

// isNamed ignores case, and a number that esbuild has appended.
func isNamed(p *Value, name string) bool {
	return strings.EqualFold(p.Name, name) || strings.EqualFold(strings.TrimRight(p.Name, "0123456789"), name)
}
