package main

import (
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"
)

// The linker keeps the initializers of every imported package, even if nothing calls it.
func TestViewerDoesNotLinkCrypto(t *testing.T) {
	list := exec.Command("go", "list", "-deps", "-tags="+viewerTag, "-f", `{{.ImportPath}} {{join .Imports " "}}`, "lockstep/wasm")
	list.Env = append(os.Environ(), "GOOS=js", "GOARCH=wasm")
	out, err := output(list)
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(out)) {
		packages := strings.Fields(line)
		if slices.Contains(packages[1:], "crypto") {
			t.Errorf("the viewer links %s, which imports crypto", packages[0])
		}
	}
}
