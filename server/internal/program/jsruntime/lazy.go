package jsruntime

import "github.com/grafana/sobek"

// lazyObject is a read-only object whose properties come from JavaScript functions. Unlike a
// Proxy, it lets the interpreter see that a method is missing, and name it in the error.
type lazyObject struct {
	p          *process
	names, get sobek.Value
}

func (p *process) newLazyObject(names, get sobek.Value) *sobek.Object {
	return p.vm.NewDynamicObject(lazyObject{p, names, get})
}

func (o lazyObject) Get(key string) sobek.Value {
	if value := must(o.p.call(o.get, key)); !sobek.IsUndefined(value) {
		return value
	}
	return nil
}

func (o lazyObject) Keys() []string {
	var keys []string
	err := o.p.vm.ExportTo(must(o.p.call(o.names)), &keys)
	return must(keys, err)
}

func (o lazyObject) Has(key string) bool        { return o.Get(key) != nil }
func (lazyObject) Set(string, sobek.Value) bool { return false }
func (lazyObject) Delete(string) bool           { return false }
