package sim_test

import (
	"slices"
	"strings"
	"testing"
)

// serverLayers lists the folders under server/ by feature, as in docs/architecture.md. A
// package may import only its own layer and earlier ones.
var serverLayers = [][]string{
	{"remote", "turns", "pace", "farewell", "internal/wsconn", "internal/ratelimit", "internal/redisconn", "internal/recovery", "internal/caller"},
	{"runs", "internal/program"},
	{"respio", "internal/sandbox"},
	{"internal/checking"},
	{"lesson", "playground", "attempt", "cells", "glossary", "habits", "mistake", "internal/course", "internal/editions", "internal/manual"},
	{"room", "rooms", "internal/classroom", "internal/livepage"},
	{"live", "real", "demo"},
	{"store", "internal/storage", "internal/progress"},
	{"cli", "site", "socket", "lint", "deploy", "internal/tutor"},
}

// serverLayer returns the index of a package's layer, or -1.
func serverLayer(path string) int {
	return slices.IndexFunc(serverLayers, func(folders []string) bool {
		return slices.ContainsFunc(folders, func(folder string) bool { return matches(path, "lockstep/server/"+folder+"/...") })
	})
}

func TestServerImportsRunOneWay(t *testing.T) {
	for _, p := range goList(t, nil, "./server/...") {
		if p.ImportPath == "lockstep/server" || strings.HasSuffix(p.ImportPath, "test") {
			continue // the main package, or a helper for tests
		}
		layer := serverLayer(p.ImportPath)
		if layer < 0 {
			t.Errorf("%s belongs to no feature: move it into a feature's folder, or add it to serverLayers", p.ImportPath)
			continue
		}
		for _, imported := range p.Imports {
			if serverLayer(imported) > layer {
				t.Errorf("%s must not import %s, which is in a later layer", p.ImportPath, imported)
			}
		}
	}
}

// A check of a command runs whatever it is given, so no page or socket may be able to reach it.
func TestOnlyTheCommandLineRunsCommands(t *testing.T) {
	var importers []string
	for _, p := range goList(t, nil, "./server/...") {
		if slices.Contains(p.Imports, "lockstep/server/internal/checking/processcheck") {
			importers = append(importers, p.ImportPath)
		}
	}
	if !slices.Equal(importers, []string{"lockstep/server/cli"}) {
		t.Errorf("processcheck is imported by %q, want only the command line", importers)
	}
}
