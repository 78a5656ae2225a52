// Package astwalk visits the nodes of a sobek syntax tree, which has no visitor of its own.
package astwalk

import (
	"reflect"
	"sync"

	"github.com/grafana/sobek/ast"
	"github.com/grafana/sobek/file"
)

// Pre visits each node, parents first. It skips a node's children if visit returns false.
func Pre(root any, visit func(node any) bool) {
	(&walker{enter: visit}).walk(reflect.ValueOf(root))
}

// Post visits each node, children first.
func Post(root any, visit func(node any)) {
	(&walker{leave: visit}).walk(reflect.ValueOf(root))
}

// WithAncestors is like [Pre], and also passes the nodes that enclose each node, outermost
// first. visit must not retain that slice.
func WithAncestors(root any, visit func(node any, ancestors []any)) {
	var ancestors []any
	w := &walker{
		enter: func(node any) bool {
			visit(node, ancestors)
			ancestors = append(ancestors, node)
			return true
		},
		leave: func(any) { ancestors = ancestors[:len(ancestors)-1] },
	}
	w.walk(reflect.ValueOf(root))
}

// Replace puts the result of replace in the place of each expression, children first. It skips
// the places that can hold only one type of node, such as a method's body.
func Replace(root any, replace func(ast.Expression) ast.Expression) {
	(&walker{replace: replace}).walk(reflect.ValueOf(root))
}

// A walker does not remember what it has visited. If a rewrite has put a node in two places, it is
// visited in both, so rewrites share only names and paths such as a.b.
type walker struct {
	enter func(node any) bool // or nil
	leave func(node any)      // or nil

	replace func(ast.Expression) ast.Expression // or nil
}

func (w *walker) walk(v reflect.Value) {
	switch v.Kind() {
	case reflect.Interface:
		w.walk(v.Elem())
		if w.replace != nil && !v.IsNil() && v.CanAddr() {
			if e, ok := v.Addr().Interface().(*ast.Expression); ok {
				*e = w.replace(*e)
			}
		}
	case reflect.Pointer:
		if v.IsNil() {
			return
		}
		node := v.Interface()
		if w.enter == nil || w.enter(node) {
			if w.walk(v.Elem()); w.leave != nil {
				w.leave(node)
			}
		}
	case reflect.Slice:
		for i := range v.Len() {
			w.walk(v.Index(i))
		}
	case reflect.Struct:
		for _, i := range childFields(v.Type()) {
			w.walk(v.Field(i))
		}
	}
}

var fieldsByType sync.Map // of []int

// childFields returns the indexes of the fields that can hold nodes.
func childFields(t reflect.Type) []int {
	if fields, ok := fieldsByType.Load(t); ok {
		return fields.([]int)
	}
	var fields []int
	for i := range t.NumField() {
		if f := t.Field(i); f.IsExported() && holdsChildren(f.Type) {
			fields = append(fields, i)
		}
	}
	fieldsByType.Store(t, fields)
	return fields
}

func holdsChildren(t reflect.Type) bool {
	switch t {
	case reflect.TypeFor[*file.File](), // not a node; the others index nodes that are also in the body
		reflect.TypeFor[[]*ast.VariableDeclaration](), reflect.TypeFor[[]*ast.ImportDeclaration](), reflect.TypeFor[[]*ast.ExportDeclaration]():
		return false
	}
	switch t.Kind() {
	case reflect.Interface, reflect.Pointer, reflect.Slice:
		return true
	case reflect.Struct:
		return len(childFields(t)) > 0
	}
	return false
}
