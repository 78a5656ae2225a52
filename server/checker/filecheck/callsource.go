package filecheck

import (
	"slices"
	"strings"

	"lockstep/server/javascript/coverage"
	"lockstep/server/javascript/jsscan"
	"lockstep/server/javascript/syntax"
)

// A callSource quotes calls as a file writes them. The syntax tree cannot, because it may be that of
// esbuild's output, which has other names and no types.
type callSource struct {
	text   string
	tokens jsscan.List
	calls  map[callPlace][]int // the indexes of the names that are called
}

type callPlace struct {
	line int
	name string // as [syntax.WrittenName] returns it
}

// maxLookBack is the number of tokens before a call among which the declaration of its key is sought.
const maxLookBack = 2000

func newCallSource(text string) *callSource {
	s := &callSource{text: text, tokens: jsscan.Tokens(text), calls: make(map[callPlace][]int)}
	line, counted := 1, 0
	for i, token := range s.tokens {
		line += strings.Count(text[counted:token.Offset], "\n")
		counted = token.Offset
		if token.Kind == jsscan.Name && s.arguments(i) > 0 {
			at := callPlace{line, syntax.WrittenName(token.Text)}
			s.calls[at] = append(s.calls[at], i)
		}
	}
	return s
}

// arguments returns the index of the parenthesis that follows the name at i and its type arguments, or 0.
func (s *callSource) arguments(i int) int {
	const maxTypeTokens = 32
	if s.tokens.Match(i+1, "(") {
		return i + 1
	}
	for j := i + 2; s.tokens.Match(i+1, "<") && j < i+maxTypeTokens; j++ {
		if s.tokens.Match(j, ">", "(") {
			return j + 1
		}
	}
	return 0
}

// describe quotes a call. It leaves out the key unless the line has one such call, with the same number of
// arguments as in the syntax tree.
func (s *callSource) describe(call coverage.LockCall) UnrunCall {
	unrun := UnrunCall{Line: call.Line, Function: call.Name + "()", GivesKey: givesKey(call)}
	found := s.calls[callPlace{call.Line, call.Name}]
	if len(found) != 1 {
		return unrun
	}

	name := found[0]
	start := name
	for s.tokens.IsMember(start) && s.tokens.At(start-2).Kind == jsscan.Name {
		start -= 2
	}
	unrun.Function = strings.ReplaceAll(s.quote(s.tokens[start:name+1]), " ", "") + "()"

	args := s.tokens.Items(s.arguments(name))
	if len(args) != call.Key.Count {
		return unrun
	}
	unrun.WholeKey = call.Key.Whole
	for _, argument := range call.Key.Arguments {
		expression := args[argument.Index]
		if argument.Property != "" {
			if value := propertyIn(s.resolved(expression, name), argument.Property); value != nil {
				expression = value
			} else {
				unrun.WholeKey = false
			}
		}
		if text := s.quote(s.resolved(withoutBrackets(expression), name)); !slices.Contains(unrun.Key, text) {
			unrun.Key = append(unrun.Key, text)
		}
	}
	return unrun
}

// quote returns the text of some tokens on one line, without comments.
func (s *callSource) quote(tokens jsscan.List) string {
	var text strings.Builder
	for i, token := range tokens {
		if i > 0 && token.Offset > tokens[i-1].End() {
			text.WriteByte(' ')
		}
		text.WriteString(strings.ReplaceAll(token.Text, "\n", `\n`))
	}
	return text.String()
}

// propertyIn returns the value that an object literal gives a property, or nil.
func propertyIn(object jsscan.List, name string) jsscan.List {
	if !object.Match(0, "{") {
		return nil
	}
	for _, property := range object.Items(0) {
		if property.Match(0, name) && len(property) == 1 {
			return property
		}
		if property.Match(0, name, ":") {
			return property[2:]
		}
	}
	return nil
}

// withoutBrackets returns key for [key], which is how Redlock takes one.
func withoutBrackets(expression jsscan.List) jsscan.List {
	isList := expression.Match(0, "[") && expression.Closing(0) == len(expression)-1
	if isList && len(expression.Items(0)) == 1 {
		return expression.Items(0)[0]
	}
	return expression
}

// resolved returns the value of the constant that an expression names, as seen from the token at an index.
// It returns the expression itself for anything else, and whenever another binding may have that name.
func (s *callSource) resolved(expression jsscan.List, from int) jsscan.List {
	if len(expression) != 1 || expression[0].Kind != jsscan.Name {
		return expression
	}
	name := expression[0].Text
	t := s.tokens

	depth := 0       // of the brackets that have closed before the call
	mayBind := false // the outermost of them holds parameters or a pattern
	for i := from - 1; i >= max(0, from-maxLookBack); i-- {
		if depth == 0 && t[i].Nesting() < 0 {
			mayBind = t.At(i+1).IsAny("{", "=>", ":", "=", "of", "in") || (t[i].Text == ")" && t.At(i+1).Kind == jsscan.Name)
		}
		depth = max(0, depth-t[i].Nesting())

		switch isName := t[i].Text == name && !t.IsMember(i); {
		case !isName || (depth > 0 && !mayBind):
			continue
		case depth == 0 && t.Match(i-1, "const", name, "="):
			return s.initializer(i + 2)
		case depth == 0 && t.Match(i-1, "const", name, ":", "string", "="):
			return s.initializer(i + 4)
		}
		break
	}
	return expression
}

// initializer returns the expression that starts at an index, and ends with its declaration.
func (s *callSource) initializer(start int) jsscan.List {
	t := s.tokens
	end := min(t.Closing(start)+1, len(t))
	for end < len(t) && !t[end].IsAny(";", ",") && t[end].Nesting() >= 0 {
		previous := t[end-1]
		isOperator := previous.Kind == jsscan.Punct && previous.Nesting() == 0
		startsLine := strings.Contains(s.text[previous.End():t[end].Offset], "\n")
		if startsLine && t[end].Kind == jsscan.Name && !isOperator && !strings.HasSuffix(previous.Text, "${") {
			break // a new statement, without a semicolon
		}
		end = min(t.Closing(end)+1, len(t))
	}
	return t[start:end]
}
