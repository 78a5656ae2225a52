package paste

import "strings"

// A shellSplit is a command as a POSIX shell splits it. Its rules differ from those of redis-cli's prompt:
// "a\nb" is four bytes, and "lock":1 is one word. Patterns such as * stay as they are, as if no file matched.
//
// The libraries for this import fmt and os, which are too large for the viewer.
type shellSplit struct {
	text  string
	words []shellWord
	end   int // the offset of the first comment or operator, or the length of text

	expands   bool // the shell would replace a part, such as $TOKEN or {a,b}
	inQuotes  bool // text ends before a closing quote
	continues bool // text ends with a backslash, which joins the next row to it
}

type shellWord struct {
	value string
	start int // its offset in the text
}

// splitShell splits text up to its first comment or operator.
func splitShell(text string) shellSplit {
	s := shellSplit{text: strings.ReplaceAll(text, "\r\n", "\n")}
	for s.end < len(s.text) {
		switch c := s.text[s.end]; {
		case c == '#' || isShellOperator(c):
			return s
		case isBlank(c):
			s.end++
		case strings.HasPrefix(s.text[s.end:], "\\\n"):
			s.readEscape()
		default:
			s.readWord()
		}
	}
	return s
}

func (s *shellSplit) readWord() {
	word := shellWord{start: s.end}
	var value, unquoted strings.Builder
	for s.end < len(s.text) && !isBlank(s.text[s.end]) && !isShellOperator(s.text[s.end]) {
		switch c := s.text[s.end]; c {
		case '\\':
			value.WriteString(s.readEscape())
		case '\'', '"':
			value.WriteString(s.readQuoted(c))
		default:
			rest := s.text[s.end:]
			isDollarQuote := strings.HasPrefix(rest, "$'") || strings.HasPrefix(rest, `$"`)
			s.expands = s.expands || isDollarQuote || startsExpansion(rest)
			value.WriteByte(c)
			unquoted.WriteByte(c)
			s.end++
		}
	}

	s.expands = s.expands || hasBraceList(unquoted.String())
	word.value = value.String()
	s.words = append(s.words, word)
}

// readEscape reads a backslash and the byte after it, and returns what they stand for.
func (s *shellSplit) readEscape() string {
	next := min(s.end+2, len(s.text))
	escaped := s.text[s.end+1 : next]
	s.end = next
	if escaped == "\n" {
		s.continues = s.end == len(s.text)
		return ""
	}
	return escaped
}

// readQuoted reads from an opening quote to its closing one, and returns what is between them.
func (s *shellSplit) readQuoted(quote byte) string {
	var value strings.Builder
	s.end++
	for s.end < len(s.text) {
		rest := s.text[s.end:]
		isEscape := len(rest) > 1 && rest[0] == '\\' && strings.ContainsAny(rest[1:2], "$`\"\\\n")
		switch {
		case rest[0] == quote:
			s.end++
			return value.String()
		case quote == '"' && isEscape:
			value.WriteString(s.readEscape())
		default:
			s.expands = s.expands || (quote == '"' && startsExpansion(rest))
			value.WriteByte(rest[0])
			s.end++
		}
	}
	s.inQuotes = true
	return value.String()
}

func isShellOperator(c byte) bool { return strings.IndexByte("|&;<>()", c) >= 0 }

// startsExpansion reports whether text starts with a backtick, or with a "$" that is more than a character.
func startsExpansion(text string) bool {
	const afterDollar = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_{([@*#?$!-"
	isContinued := strings.HasPrefix(text, "$\\\n") // the name may be in the next row
	isDollarForm := len(text) > 1 && text[0] == '$' && strings.ContainsAny(text[1:2], afterDollar)
	return isContinued || isDollarForm || text[0] == '`'
}

// hasBraceList reports whether a word is like "k{1,2}" or "k{1..9}", and unlike the hash tag in "{user}:1".
func hasBraceList(word string) bool {
	start, end := strings.Index(word, "{"), strings.LastIndex(word, "}")
	if start < 0 || end < start {
		return false
	}
	return strings.Contains(word[start:end], ",") || strings.Contains(word[start:end], "..")
}

func (s *shellSplit) args() (args []string) {
	for _, word := range s.words {
		args = append(args, word.value)
	}
	return args
}

// textFrom returns the text of the words from an index on, with their quotes.
func (s *shellSplit) textFrom(word int) string { return s.text[s.words[word].start:s.end] }

// filter returns the pipe that follows the words, such as "| grep role", or "".
func (s *shellSplit) filter() string {
	rest := s.text[s.end:]
	if !strings.HasPrefix(rest, "|") || strings.HasPrefix(rest, "||") {
		return ""
	}
	return strings.TrimSpace(withoutComment(rest, transcriptComment))
}

// hasOperator reports whether another operator than a pipe follows the words.
func (s *shellSplit) hasOperator() bool {
	return s.end < len(s.text) && isShellOperator(s.text[s.end]) && s.filter() == ""
}

// needsShell reports whether only a shell could tell what the command does.
func (s *shellSplit) needsShell() bool { return s.expands || s.hasOperator() }
