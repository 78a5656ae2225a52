package main

import (
	"compress/gzip"
	"testing"
)

func TestNPMNames(t *testing.T) {
	for version, want := range map[string]string{"v1.2.3": "1.2.3", "1.0.0-rc.1": "1.0.0-rc.1", "012345-dirty": "0.0.0-build-012345-dirty", "1.2": "0.0.0-build-1-2"} {
		p, err := newNPMPackage("@scope/name", version)
		check(t, err)
		name, _, err := p.addPlatform(target{"windows", "amd64"}, file{}).tarball(gzip.NoCompression)
		if err != nil || name != "scope-name-win32-x64-"+want+".tgz" || p.OptionalDependencies["@scope/name-win32-x64"] != want {
			t.Errorf("%s: got %s, %v and %v", version, name, p.OptionalDependencies, err)
		}
	}
	if _, err := newNPMPackage("../Name", "1.0.0"); err == nil {
		t.Error("an invalid name was accepted")
	}
}
