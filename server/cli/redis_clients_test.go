package cli

import (
	"bytes"
	"os"
	"strings"
	"testing"
)

func TestNoteNamesAnImportedFile(t *testing.T) {
	t.Chdir(t.TempDir())
	for name, source := range map[string]string{
		"main.js": "import { r } from './lock.js';\nawait r.unlink('a', 'b');",
		"lock.js": "import { createClient } from 'redis';\nexport const r = await createClient({ db: 1 }).connect();",
	} {
		if err := os.WriteFile(name, []byte(source), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	var out bytes.Buffer
	Run(t.Context(), []string{"run", "--brief", "main.js"}, &out, &out)
	for _, want := range []string{"Note on line 2 (lock.js): node-redis ignores db", "Note on line 2: node-redis ignores 'b'"} {
		if strings.Count(out.String(), want) != 1 {
			t.Errorf("want %q once in:\n%s", want, &out)
		}
	}
}
