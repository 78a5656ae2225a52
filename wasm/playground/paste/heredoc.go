package paste

import (
	"slices"
	"strings"
)

// readHereDocument reads a row such as "cat > redis.conf <<EOF" and the rows up to its "EOF", none of which run.
// It returns nil if the next row starts no here-document.
func (s *scanner) readHereDocument() []*line {
	row := tidy(s.rows[s.next])
	delimiter := delimiterIn(withoutComment(row, transcriptComment))
	_, isShell := cutShellCall(row)
	if delimiter == "" || (!isShell && s.isForRedis(row)) {
		return nil
	}

	body := s.rows[s.next+1:]
	isDelimiter := func(row string) bool { return strings.Trim(tidy(row), ">"+blanks) == delimiter } // a shell prompts with ">"
	if end := slices.IndexFunc(body, isDelimiter); end >= 0 {
		body = body[:end+1]
	} else if !isShell { // it may be code, such as "1 << n"
		return nil
	}

	s.session = session{}
	s.next++
	lines := []*line{s.finish(&line{number: s.next, text: strings.TrimSpace(row), omitted: NeedsShell})}
	for _, row := range body {
		s.next++
		if text := strings.TrimSpace(row); text != "" {
			lines = append(lines, s.finish(&line{number: s.next, text: text, omitted: HereDocument}))
		}
	}
	return lines
}

// isForRedis reports whether a row starts with a command's name, or with a prompt of redis-cli.
func (s *scanner) isForRedis(row string) bool {
	if prompt, _, ok := cutPrompt(row); ok {
		form, _ := s.resolvePrompt(prompt)
		return form == afterPrompt
	}
	name, _ := cutWord(row)
	return isCommandName(name)
}

// delimiterIn returns "EOF" for a row with <<EOF, <<-EOF or << 'EOF' outside quotes, or else "".
func delimiterIn(row string) string {
	before, after, found := strings.Cut(row, "<<")
	isQuoted := !strings.HasSuffix(maskQuotes(before+"<<", allQuotes), "<<")
	if !found || isQuoted {
		return ""
	}
	if words := splitShell(strings.TrimPrefix(after, "-")).words; len(words) > 0 {
		return words[0].value
	}
	return ""
}
