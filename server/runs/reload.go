package runs

// generation pairs a source of worlds with the traces they played, so that a run which
// finishes after a reload cannot enter the new cache.
type generation struct {
	open  func() World
	cache *cache
}

type generationWorld struct {
	World
	owner *generation
}

// Reload plays later runs in worlds from open and forgets all cached traces.
func (p *Pool) Reload(open func() World) {
	p.current.Store(&generation{open, newCache(p.current.Load().cache.most)})
}

// world returns w if it belongs to g, and otherwise replaces it. w may be nil.
func (g *generation) world(w World) World {
	if old, ok := w.(generationWorld); ok {
		if old.owner == g {
			return w
		}
		old.Close()
	}
	return generationWorld{g.open(), g}
}
