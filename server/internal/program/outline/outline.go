// Package outline describes what a module defines and what it lacks, so that a driver can
// be written for it. [Read] and [Demonstrations] take a syntax tree, so they belong in a
// program worker. An [Outline] is plain data.
package outline

import (
	"slices"

	"github.com/grafana/sobek/ast"
	"github.com/grafana/sobek/file"

	"lockstep/server/internal/program/inline/sites"
)

// LogLevel marks the Log events that carry an outline, as JSON in base64.
const LogLevel = "outline"

// Outline describes the entry file of a program.
type Outline struct {
	CallsWork bool `json:",omitempty"` // if set, the other fields are empty

	Groups    []Group  `json:",omitempty"` // the first holds the functions that need no instance
	Undefined []*Value `json:",omitempty"` // names that the file uses but does not define
	Imports   []*Value `json:",omitempty"` // modules that cannot be loaded, named by specifier
	Clients   []string `json:",omitempty"` // top-level variables that hold a node-redis client
	Redlocks  []string `json:",omitempty"` // top-level variables that hold a Redlock
	Demos     []int    `json:",omitempty"` // the lines of the [Demonstrations]
	DemoNames []string `json:",omitempty"` // the functions and undefined names that those statements may use

	Inline []sites.Function `json:",omitempty"` // the functions that may hold a lock of their own
}

// The ways to obtain the object of a [Group].
const (
	Existing  = ""
	Construct = "new"
	Call      = "call"
)

// Group is a set of functions that belong to one object.
type Group struct {
	Path      string     `json:",omitempty"` // an expression for the object, its class or its factory
	Make      string     `json:",omitempty"`
	Params    []*Value   `json:",omitempty"` // the parameters of the constructor or factory
	Injected  []*Value   `json:",omitempty"` // properties that the class reads but never sets
	Reaches   []string   `json:",omitempty"` // as in Function, for the constructor or factory
	Functions []Function `json:",omitempty"`
}

// Function is a function or method.
type Function struct {
	Name string
	// Path is an expression in the first group. Elsewhere it is a suffix for the object,
	// such as ".acquire", or "" if the object itself is the function.
	Path    string   `json:",omitempty"`
	Line    int      `json:",omitempty"`
	Params  []*Value `json:",omitempty"`
	Locks   bool     `json:",omitempty"` // it may write a key, directly or not
	Reaches []string `json:",omitempty"` // the functions and undefined names that it may use
}

// Result names the member of a [Value] that stands for what calling it returns.
const Result = "()"

// Value describes how the code uses a value that it does not define.
type Value struct {
	Name    string   `json:",omitempty"` // "" for a destructured parameter
	Alias   string   `json:",omitempty"` // the first variable that it is assigned to
	Line    int      `json:",omitempty"` // the line of the first use
	Members []*Value `json:",omitempty"`

	Optional    bool  `json:",omitempty"` // it has a default
	Called      bool  `json:",omitempty"`
	Arguments   int   `json:",omitempty"` // the most arguments that a call passes
	ResultLines []int `json:",omitempty"` // the lines of the calls whose result is used
	Constructed bool  `json:",omitempty"`
	Tested      bool  `json:",omitempty"` // it is a condition, or is compared with something
	Connection  bool  `json:",omitempty"` // it is a setting for a new Redis client
	Number      bool  `json:",omitempty"` // it takes part in arithmetic, or is given as a TTL
	Seconds     bool  `json:",omitempty"` // it is multiplied by 1000, or given as EX
}

// Member returns the named member, or nil.
func (v *Value) Member(name string) *Value {
	if i := slices.IndexFunc(v.Members, func(m *Value) bool { return m.Name == name }); i >= 0 {
		return v.Members[i]
	}
	return nil
}

// Environment describes the runtime to [Read].
type Environment struct {
	Line      func(file.Idx) int // returns the line in the user's file, or 0 for generated code
	HasGlobal func(name string) bool
	HasModule func(specifier string) bool
}

// Read outlines the top-level statements of a file.
func Read(statements []ast.Statement, env Environment) *Outline {
	r := &reader{Environment: env, statements: statements, top: declarations(statements), graph: newGraph(statements), listed: make(map[any]bool)}
	o := &Outline{}
	o.Undefined, o.Imports = r.unknowns()
	r.graph.note(slices.Concat(o.Undefined, o.Imports))
	o.Groups = r.groups()
	demos := r.graph.demonstrations(statements)
	for _, statement := range demos {
		if line := env.Line(Start(statement)); line > 0 {
			o.Demos = append(o.Demos, line)
		}
	}
	o.DemoNames = r.graph.reaches(demos)
	for _, name := range r.top.order {
		switch made := unwrap(r.top.values[name]).(type) {
		case *ast.CallExpression:
			if callee := lastName(made.Callee); callee == "createClient" || callee == "createCluster" {
				o.Clients = append(o.Clients, name)
			}
		case *ast.NewExpression:
			if slices.Contains(names(made.Callee), "Redlock") {
				o.Redlocks = append(o.Redlocks, name)
			}
		}
	}
	return o
}

type reader struct {
	Environment
	statements []ast.Statement
	top        *scope
	graph      *graph
	listed     map[any]bool // the functions and classes that are in a group
}
