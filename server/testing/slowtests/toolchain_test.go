package main

import (
	"go/version"
	"os"
	"testing"

	"golang.org/x/mod/modfile"

	"lockstep/server/testing/testenv"
)

// Without a toolchain line, an older Go downloads the first release of the language version.
func TestModuleNamesAPatchedToolchain(t *testing.T) {
	t.Chdir(testenv.ModuleRoot())
	text, err := os.ReadFile("go.mod")
	if err != nil {
		t.Fatal(err)
	}
	file, err := modfile.Parse("go.mod", text, nil)
	if err != nil {
		t.Fatal(err)
	}
	if file.Toolchain == nil || version.Compare(file.Toolchain.Name, "go"+file.Go.Version) <= 0 {
		t.Errorf("go.mod names no toolchain that is later than go %s", file.Go.Version)
	}
}
