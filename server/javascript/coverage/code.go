package coverage

import (
	"slices"

	"github.com/grafana/sobek/ast"
	"github.com/grafana/sobek/file"

	"lockstep/server/javascript/syntax"
)

// code is the analysis's model of a program. It has no types, so it matches functions and
// properties by name.
type code struct {
	locate syntax.Locator
	counts placeCounts

	calls     []*call // in the user's files
	sites     []*call // the calls that may write to Redis
	repeaters []any   // the timers and the while loops
	bypasses  []*bypass
	scripts   []script

	callAt     map[*ast.CallExpression]*call
	functionAt map[any]*function      // by syntax node
	functions  map[string][]*function // by name
	members    map[string][]value     // the values that properties and fields are given, by name
}

// placeAt returns the place of a position, without its Nth. It reports false outside the user's files.
func (c *code) placeAt(at file.Idx, name string) (Place, bool) {
	path, line := c.locate(at)
	return Place{File: path, Line: line, Name: name}, line > 0
}

// placeCounts tells apart the places that have the same line and name.
type placeCounts map[Place]int

// number returns the place with the next unused Nth.
func (counts placeCounts) number(place Place) Place {
	nth := counts[place]
	counts[place]++
	place.Nth = nth
	return place
}

// A function is a function with a name, or the top level. Its callbacks count as part of it.
type function struct {
	name   string
	parent *function
	class  *ast.ClassLiteral // nil outside a class
	body   any
	sites  []*call
	result []value // what it returns

	// These are nil for the top level.
	parameters *ast.ParameterList
	scope      *scope
}

// A scope holds the variables of a function, whether or not it has a name.
type scope struct {
	parent    *scope
	variables map[string]value // a parameter has no expression
}

// A value is an expression with its surroundings.
type value struct {
	ast.Expression
	scope *scope
}

// A call is a call expression in the user's files. One that may write to Redis is a site.
type call struct {
	Place
	node      *ast.CallExpression
	scope     *scope
	in        *function
	receiver  string // such as "this.redis"; "" for a plain function
	discarded bool   // nothing uses its result
	lastLine  int    // of the chain of calls that it belongs to

	// These are set for a site.
	effects       Effects
	command       string // in lower case, if it is a plain command
	key           value
	onCollections bool        // it writes only to hashes, lists or sets
	script        bool        // it runs a Lua script
	library       bool        // it is named like a method of a lock library
	wraps         []*function // the user's wrappers that it may call
	ambiguous     bool        // objects other than Redis clients have such a method too
}

// isOnOtherObject reports whether the call is like redis.set(), and not like set() or this.set().
func (s *call) isOnOtherObject() bool { return s.receiver != "" && s.receiver != "this" }

// calleePath returns what is called, such as "Promise.all".
func (s *call) calleePath() string { return syntax.Describe(syntax.Unwrap(s.node.Callee)) }

func (s *call) isTimer() bool {
	return (s.Name == "setInterval" || s.Name == "setTimeout") && len(s.node.ArgumentList) > 0
}

// target returns the function that a call runs. For names.map(remind), that is remind.
func (s *call) target() (receiver, name string) {
	if s.passesItems() {
		return callee(s.node.ArgumentList[0])
	}
	return s.receiver, s.Name
}

// passesItems reports whether a call passes each item of a list to a function that it names.
func (s *call) passesItems() bool {
	iterates := s.Name == "map" || s.Name == "flatMap" || s.Name == "forEach"
	return iterates && len(s.node.ArgumentList) > 0 && syntax.Path(s.node.ArgumentList[0]) != ""
}

func (s *call) isSet() bool { return s.command == "set" || s.command == "setnx" }

func (s *call) isSetNX() bool { return s.isSet() && s.effects == Acquires }

func (s *call) runsUnknownScript() bool { return s.script && s.effects == unknownEffects }

// filter returns a new list of the calls that keep accepts.
func filter(calls []*call, keep func(*call) bool) []*call {
	return slices.DeleteFunc(slices.Clone(calls), func(s *call) bool { return !keep(s) })
}

func (s *scope) lookup(name string) (value, bool) {
	for ; s != nil; s = s.parent {
		if v, ok := s.variables[name]; ok {
			return v, true
		}
	}
	return value{}, false
}

func (s *scope) isParameter(name string) bool {
	variable, known := s.lookup(name)
	return known && variable.Expression == nil
}

func (s *scope) root() *scope {
	for s.parent != nil {
		s = s.parent
	}
	return s
}

// splitMember returns the object and the name of a member, or nil and the name of a variable.
func splitMember(e ast.Expression) (object ast.Expression, name *ast.Identifier) {
	switch n := syntax.Unwrap(e).(type) {
	case *ast.Identifier:
		return nil, n
	case *ast.DotExpression:
		return syntax.Unwrap(n.Left), &n.Identifier
	case *ast.PrivateDotExpression:
		return syntax.Unwrap(n.Left), &n.Identifier.Identifier
	case *ast.BracketExpression:
		if text, ok := n.Member.(*ast.StringLiteral); ok {
			return syntax.Unwrap(n.Left), &ast.Identifier{Name: text.Value, Idx: text.Idx}
		}
	case *ast.SequenceExpression: // compilers write (0, module.f)()
		return splitMember(n.Sequence[len(n.Sequence)-1])
	}
	return nil, nil
}

// callee returns the path of a member's object, and the member's name.
func callee(e ast.Expression) (receiver, name string) {
	object, member := splitMember(e)
	if member == nil {
		return "", ""
	}
	if object != nil {
		receiver = syntax.Describe(object)
	}
	return receiver, member.Name.String()
}
