//go:build long

package cli

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestRedisClientReports(t *testing.T) {
	const flush = ` --world pair.yaml --set clients.B.start=1500ms --action {"at":"1s","command":{"node":"n1","args":["FLUSHDB"]}}`
	const slow = " --world pair.yaml --set clients.A.work.takes=8s"
	const cluster = "never did the work. It ended after line 2"
	const defaultImport = "import Redis from 'ioredis'"
	t.Chdir("testdata/cases/reports")
	for _, tt := range []struct {
		name, args, old, replacement string
		want                         []string
	}{
		{"full pool", "full-pool.js" + slow, "", "", []string{"renewal: Timeout waiting for a client", "verdict broken"}},
		{"pool with room", "full-pool.js" + slow, "maximum: 2", "maximum: 3", []string{"verdict ok"}},
		{"other database", "other-database.js" + flush, "", "", []string{"verdict ok"}},
		{"flushed database", "other-database.js" + flush, "db: 1", "db: 0", []string{"verdict broken"}},
		{"default import", "cluster-import.js", "", "", []string{"cluster-import.js:2", cluster}},
		{"no cluster", "cluster-import.js --world pair.yaml", "", "", []string{"cluster-import.js:2", "ioredis.Cluster needs a Redis Cluster"}},
		{"namespace import", "cluster-import.js", defaultImport, "import * as Redis from 'ioredis'", []string{cluster}},
		{"named import", "cluster-import.js", defaultImport, "import { Cluster } from 'ioredis'; const Redis = { Cluster }", []string{cluster}},
		{"member of a named import", "cluster-import.js", defaultImport, "import { Redis } from 'ioredis'", []string{cluster}},
		{"require", "cluster-import.js", defaultImport, "const Redis = require('ioredis').default", []string{cluster}},
		{"node-redis", "cluster-import.js", defaultImport, "import * as nodeRedis from 'redis'; nodeRedis.createSentinel()", []string{"redis.createSentinel is not supported"}},
		{"another module", "cluster-import.js", defaultImport, "import c from 'crypto'; new c.X509Certificate()", []string{"crypto.X509Certificate is not supported"}},
		{"note", "other-database.js --world pair.yaml", "db: 1", "database: 1", []string{"Note on line 3: ioredis ignores database", "Use db."}},
		{"note in Chinese", "other-database.js --world pair.yaml --lang zh", "db: 1", "database: 1", []string{"第 3 行提示：ioredis 会忽略"}},
	} {
		t.Run(tt.name, func(t *testing.T) {
			args := strings.Fields("run --brief " + tt.args)
			source, err := os.ReadFile(args[2])
			if err != nil || !bytes.Contains(source, []byte(tt.old)) {
				t.Fatalf("%s must contain %q: %v", args[2], tt.old, err)
			}
			args[2] = filepath.Join(t.TempDir(), args[2])
			if err := os.WriteFile(args[2], bytes.Replace(source, []byte(tt.old), []byte(tt.replacement), 1), 0o600); err != nil {
				t.Fatal(err)
			}
			var out bytes.Buffer
			Run(t.Context(), args, &out, &out)
			for _, want := range tt.want {
				if !strings.Contains(out.String(), want) {
					t.Errorf("want %q in:\n%s", want, &out)
				}
			}
		})
	}
}
