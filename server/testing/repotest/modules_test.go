package repotest

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/mod/modfile"

	"lockstep/server/testing/testenv"
)

// modernc.org/sqlite is generated against one version of modernc.org/libc, and its documentation requires exactly
// that one. go get -u would choose a later one.
func TestLibcHasTheVersionThatSQLiteRequires(t *testing.T) {
	t.Chdir(testenv.ModuleRoot())
	sqliteModFile, err := exec.CommandContext(t.Context(), "go", "list", "-m", "-f", "{{.GoMod}}", "modernc.org/sqlite").Output()
	if err != nil {
		t.Fatal(err)
	}

	const libc = "modernc.org/libc"
	want := requiredVersion(t, strings.TrimSpace(string(sqliteModFile)), libc)
	if got := requiredVersion(t, filepath.Join(testenv.ModuleRoot(), "go.mod"), libc); got != want {
		t.Errorf("go.mod has %s %s; run go get %[1]s@%[3]s", libc, got, want)
	}
}

func requiredVersion(t *testing.T, modFile, module string) string {
	t.Helper()
	text, err := os.ReadFile(modFile)
	if err != nil {
		t.Fatal(err)
	}
	file, err := modfile.ParseLax(modFile, text, nil)
	if err != nil {
		t.Fatal(err)
	}

	for _, required := range file.Require {
		if required.Mod.Path == module {
			return required.Mod.Version
		}
	}
	t.Fatalf("%s does not require %s", modFile, module)
	return ""
}
