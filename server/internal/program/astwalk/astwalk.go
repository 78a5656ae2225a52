// Package astwalk visits the nodes of a sobek syntax tree, which has no visitor of its own.
package astwalk

import "reflect"

// Pre visits each node once, parents first. It skips a node's children if visit returns false.
func Pre(root any, visit func(node any) bool) {
	walk(reflect.ValueOf(root), make(map[any]bool), visit, func(any) {})
}

// Post visits each node once, children first.
func Post(root any, visit func(node any)) {
	walk(reflect.ValueOf(root), make(map[any]bool), func(any) bool { return true }, visit)
}

// WithAncestors is like [Pre], and also passes the nodes that enclose each node, outermost
// first. visit must not retain that slice.
func WithAncestors(root any, visit func(node any, ancestors []any)) {
	var ancestors []any
	walk(reflect.ValueOf(root), make(map[any]bool), func(node any) bool {
		visit(node, ancestors)
		ancestors = append(ancestors, node)
		return true
	}, func(any) { ancestors = ancestors[:len(ancestors)-1] })
}

func walk(v reflect.Value, seen map[any]bool, enter func(node any) bool, leave func(node any)) {
	switch v.Kind() {
	case reflect.Interface:
		walk(v.Elem(), seen, enter, leave)
	case reflect.Pointer:
		if !v.IsNil() && v.CanInterface() && !seen[v.Interface()] {
			if seen[v.Interface()] = true; enter(v.Interface()) {
				walk(v.Elem(), seen, enter, leave)
				leave(v.Interface())
			}
		}
	case reflect.Slice:
		for i := range v.Len() {
			walk(v.Index(i), seen, enter, leave)
		}
	case reflect.Struct:
		for i := range v.NumField() {
			walk(v.Field(i), seen, enter, leave)
		}
	}
}
