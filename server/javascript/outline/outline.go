// Package outline describes what a module defines and what it lacks, so that a driver can
// be written for it. [Read] and [Demonstrations] take a syntax tree, so they belong in a
// program worker. An [Outline] is plain data.
package outline

import (
	"bytes"
	"compress/flate"
	"encoding/base64"
	"encoding/json"
	"io"
	"slices"
	"strings"

	"github.com/grafana/sobek/ast"
	"github.com/grafana/sobek/file"

	"lockstep/server/javascript/awaitsites"
	"lockstep/server/javascript/syntax"
)

// LogLevel marks the Log events that carry an outline, as [Outline.Encode] writes it.
const LogLevel = "outline"

// Outline describes the entry file of a program.
type Outline struct {
	CallsWork bool `json:",omitempty"` // if set, the other fields are empty

	Groups    []Group    `json:",omitempty"` // the first holds the functions that need no instance
	Undefined []*Value   `json:",omitempty"` // names that the file uses but does not define
	Imports   []*Value   `json:",omitempty"` // modules that cannot be loaded, named by specifier
	Neighbors []*Value   `json:",omitempty"` // the project's files that it imports, named by specifier
	Globals   []*Value   `json:",omitempty"` // the properties of the global object that it uses
	Methods   []Function `json:",omitempty"` // the named functions that may use a key, at any depth
	Variables []*Value   `json:",omitempty"` // the members of process.env that the file reads
	Clients   []string   `json:",omitempty"` // top-level variables that hold a node-redis client
	Redlocks  []string   `json:",omitempty"` // top-level variables that hold a Redlock
	Discarded []string   `json:",omitempty"` // the functions and methods that it calls without waiting for a result
	Demos     []int      `json:",omitempty"` // the lines of the [Demonstrations]
	Closed    bool       `json:",omitempty"` // it has exports, and none of them is an object through which to reach its state

	Inline []awaitsites.Function `json:",omitempty"` // the functions that may hold a lock of their own
	Work   *awaitsites.Work      `json:",omitempty"` // if a section was asked for; the other fields are then empty
}

// maxDecoded bounds the JSON of an outline.
const maxDecoded = 8 << 20

// Encode returns the outline as compressed text that can be logged.
func (o *Outline) Encode() string {
	var packed bytes.Buffer
	w, _ := flate.NewWriter(&packed, flate.BestSpeed) // the level is valid
	_ = json.NewEncoder(w).Encode(o)                  // every field can be encoded, and a buffer cannot fail
	_ = w.Close()
	return base64.StdEncoding.EncodeToString(packed.Bytes())
}

// Decode reverses [Outline.Encode].
func Decode(text string) (*Outline, error) {
	o := &Outline{}
	unpacked := flate.NewReader(base64.NewDecoder(base64.StdEncoding, strings.NewReader(text)))
	return o, json.NewDecoder(io.LimitReader(unpacked, maxDecoded)).Decode(o)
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
	Class     string     `json:",omitempty"` // the class of the object, if the file defines it
	Extends   string     `json:",omitempty"` // the name of that class's parent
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
	Path     string   `json:",omitempty"`
	Line     int      `json:",omitempty"`
	ID       int      `json:",omitempty"` // the same wherever the outline lists this function
	Params   []*Value `json:",omitempty"`
	Private  bool     `json:",omitempty"` // other files are not meant to call it
	Forwards bool     `json:",omitempty"` // it only returns what another function returns, and never branches
	Builds   bool     `json:",omitempty"` // it returns an instance or an object literal
	Locks    bool     `json:",omitempty"` // it may write a key, directly or not
	Reaches  []string `json:",omitempty"` // the names that it may use, directly or not, in order
}

// Result names the member of a [Value] that stands for what calling it returns.
const Result = "()"

// The values of [Value.Type].
const (
	StringType   = "string"
	NumberType   = "number"
	BooleanType  = "boolean"
	FunctionType = "function"
	ArrayType    = "array"
	NamedType    = "named" // any other type, whose name is in TypeName
)

// Value describes how the code uses a value that it does not define.
type Value struct {
	Name     string   `json:",omitempty"` // "" for a destructured parameter
	Alias    string   `json:",omitempty"` // the first variable that it is assigned to
	Property string   `json:",omitempty"` // the first property of this that it is assigned to
	Line     int      `json:",omitempty"` // of the import, for a module
	Members  []*Value `json:",omitempty"`

	Type     string `json:",omitempty"` // from its annotation or its default, or "" if unknown
	TypeName string `json:",omitempty"`
	ItemType string `json:",omitempty"` // for a type such as Redis[], the name before the brackets
	// Choices are expressions for the constants that it is compared with, or that its type allows.
	Choices []string `json:",omitempty"`
	Default string   `json:",omitempty"` // an expression for its default, if that is a constant
	Unit    string   `json:",omitempty"` // the unit of time that its type or its @param tag states

	Optional    bool `json:",omitempty"` // it has a default
	Omittable   bool `json:",omitempty"` // its type has a question mark, or its object is merged with defaults
	Merged      bool `json:",omitempty"` // it overrides an object of defaults
	Called      bool `json:",omitempty"`
	Awaited     bool `json:",omitempty"` // a call of it is awaited
	Arguments   int  `json:",omitempty"` // the most arguments that a call passes
	Assigned    bool `json:",omitempty"` // the result of a call of it is stored without being awaited
	Commanded   bool `json:",omitempty"` // it receives a Redis command by name, as in redis.call("SET")
	Constructed bool `json:",omitempty"`
	Switch      bool `json:",omitempty"` // the code branches on whether it is truthy or defined
	Number      bool `json:",omitempty"` // it takes part in arithmetic, or is given as a TTL
	TTL         bool `json:",omitempty"` // it is given as a TTL
	Timer       bool `json:",omitempty"` // it is the delay of a timer
	Period      bool `json:",omitempty"` // that timer repeats
	Seconds     bool `json:",omitempty"` // it is multiplied by 1000, or given as EX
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
	Column    func(file.Idx) int // returns the column in that line
	Source    string             // the user's file, from which the types are read
	HasGlobal func(name string) bool
	HasModule func(specifier string) bool
	IsOwnFile func(specifier string) bool
}

// Read outlines the top-level statements of a file.
func Read(statements []ast.Statement, env Environment) *Outline {
	r := &reader{
		Environment: env,
		statements:  statements,
		top:         declarations(statements),
		graph:       graph{syntax.NewGraph(statements)},
		types:       newAnnotations(env.Source),
		exported:    exportedNames(statements),
		imported:    importedNames(statements),
		listed:      make(map[any]bool),
	}

	o := &Outline{}
	o.Undefined, o.Imports, o.Variables = r.unknowns()
	o.Neighbors, o.Globals = r.neighbors()
	o.Groups = r.groups()
	o.Methods = r.nestedFunctions()
	o.Clients, o.Redlocks = r.clientVariables()
	o.Discarded = discardedCalls(statements)
	o.Closed = r.isClosed()
	for _, statement := range r.graph.demonstrations(statements) {
		if line := env.Line(Start(statement)); line > 0 {
			o.Demos = append(o.Demos, line)
		}
	}
	return o
}

// clientVariables returns the top-level variables that hold a node-redis client, and those that hold a Redlock.
func (r *reader) clientVariables() (clients, redlocks []string) {
	isRedlock := func(name string) bool { return strings.EqualFold(name, "Redlock") }
	for _, name := range r.top.order {
		switch made := syntax.Unwrap(r.top.values[name]).(type) {
		case *ast.CallExpression:
			if callee := syntax.LastName(made.Callee); callee == "createClient" || callee == "createCluster" {
				clients = append(clients, name)
			}
		case *ast.NewExpression:
			if slices.ContainsFunc(syntax.Names(made.Callee), isRedlock) {
				redlocks = append(redlocks, name)
			}
		}
	}
	return clients, redlocks
}

// A reader holds what the parts of [Read] share about one file.
type reader struct {
	Environment
	statements []ast.Statement
	top        *scope
	graph      graph
	types      *annotations
	exported   map[string]bool // the names that the file's exports mention
	imported   []string        // the names that import declarations bind
	listed     map[any]bool    // the functions and classes that are in a group
}
