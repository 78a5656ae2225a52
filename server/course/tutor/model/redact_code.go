package model

import (
	"slices"
	"strconv"
	"strings"

	"lockstep/server/javascript/jsscan"
	"lockstep/sim/redis"
)

// redisOptions are the keywords that the simulated commands take as arguments.
var redisOptions = strings.Fields(`NX XX GT LT CH EX PX EXAT PXAT KEEPTTL IFEQ IFNE LOAD FLUSH MATCH COUNT LIMIT
	WITHSCORES BYSCORE BYLEX REV LEFT RIGHT BEFORE AFTER REPLACE CREATE GROUP STREAMS MKSTREAM NOMKSTREAM BLOCK NOACK
	MAXLEN MINID IDLE JUSTID FORCE`)

func isRedisKeyword(text string) bool {
	isCommand := func(c redis.CommandInfo) bool { return strings.EqualFold(c.Name, text) }
	return slices.Contains(redisOptions, strings.ToUpper(text)) || slices.ContainsFunc(redis.Commands(), isCommand)
}

// redactCode returns source without the strings and comments that public lacks, and the texts that it has
// removed. Every line keeps its number. For example, redis.auth("hunter2") becomes redis.auth("***").
// In source that does not compile, it can take a string for names.
func redactCode(source, public string) (code string, removed []string) {
	r := &codeRedaction{public: public}
	tokens := jsscan.Tokens(source)
	end := 0
	for i, t := range tokens {
		r.addGap(source[end:t.Offset])
		end = t.End()

		_, isSpecifier := tokens.Specifier(i)
		namesModule := (isSpecifier && !tokens.IsMember(i-2)) || tokens.Match(i-1, "import")
		if from, to, isLiteral := t.Inside(); isLiteral && !namesModule {
			r.code.WriteString(source[t.Offset:from])
			r.addLiteral(source[from:to])
			r.code.WriteString(source[to:end])
		} else {
			r.code.WriteString(t.Text)
		}
	}
	r.addGap(source[end:])
	return r.code.String(), r.removed
}

// A codeRedaction collects the results of [redactCode].
type codeRedaction struct {
	public  string
	code    strings.Builder
	removed []string
}

// addGap adds the text between two tokens, which consists of spaces and comments.
func (r *codeRedaction) addGap(gap string) {
	for line := range strings.Lines(gap) {
		comment := strings.TrimSpace(line)
		if strings.Contains(r.public, comment) {
			r.code.WriteString(line)
			continue
		}
		r.removed = append(r.removed, comment)
		r.code.WriteString(strings.Replace(line, comment, "/* "+hidden+" */", 1))
	}
}

// addLiteral adds the text between the delimiters of a string, a template or a regular expression.
func (r *codeRedaction) addLiteral(written string) {
	value := unescape(written)
	if strings.Contains(r.public, written) || strings.Contains(r.public, value) || isRedisKeyword(value) {
		r.code.WriteString(written)
		return
	}
	r.removed = append(r.removed, written, value)
	r.code.WriteString(hidden + strings.Repeat("\n", strings.Count(written, "\n")))
}

// unescape returns the value of a literal's text. It knows the escapes that JavaScript shares with Go, and
// drops the backslash of any other.
func unescape(written string) string {
	var value strings.Builder
	for rest := written; rest != ""; {
		r, _, tail, err := strconv.UnquoteChar(rest, 0)
		if err != nil {
			rest = rest[1:]
			continue
		}
		value.WriteRune(r)
		rest = tail
	}
	return strings.ReplaceAll(value.String(), "\r\n", "\n")
}
