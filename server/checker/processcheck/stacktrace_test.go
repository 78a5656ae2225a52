package processcheck

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestInnermostFrame(t *testing.T) {
	p := newProject(t.TempDir(), nil)
	for name := range strings.FieldsSeq("job.py lock.py env/site-packages/redis.py lock.rb vendor/redis.rb lock.php lock.mjs node_modules/redis.js src/shop/Lock.java a/Twin.java b/Twin.java") {
		file := filepath.Join(p.dir, name)
		if err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o755), os.WriteFile(file, nil, 0o644)); err != nil {
			t.Fatal(err)
		}
	}
	const python = "Traceback (most recent call last):\n  File \"DIR/job.py\", line 3, in main\n  File \"DIR/lock.py\", line 7, in release\n"
	const library = "  File \"DIR/env/site-packages/redis.py\", line 90, in read\n"
	for output, want := range map[string]string{
		python + library + "ResponseError: MARK":                                                             "lock.py:7",
		"failed: MARK\n" + python + library + "ResponseError: MARK":                                          "lock.py:7",
		python + "Refused: MARK":                                                                             "job.py:3", // lock.py is the Redis client
		python + library + "KeyError: 1\nfailed: MARK":                                                       ":0",
		"job.py:3: \n\x1b[1mlock.py\x1b[0m:7: in release\nenv/site-packages/redis.py:90: in read\nE  MARK":   "lock.py:7",
		"DIR/vendor/redis.rb:9:in `call': MARK\n\tfrom lock.rb:4:in `release'\n\tfrom lock.rb:8:in `<main>'": "lock.rb:4",
		"Uncaught RedisException: MARK in DIR/lock.php:5\n#0 DIR/lock.php(9): release()":                     "lock.php:5",
		"Error: MARK\n    at read (DIR/node_modules/redis.js:1:2)\n    at async file://DIR/lock.mjs:6:1":     "lock.mjs:6",
		"Exception: MARK\n\tat io.redis.Lock.del(Lock.java:1)\n\tat app//shop.Lock$1.run(Lock.java:12)":      "src/shop/Lock.java:12",
		"Exception: MARK\n\tat Twin.run(Twin.java:12)":                                                       ":0",
		"Exception: other\n\tat shop.Lock.run(Lock.java:12)":                                                 ":0",
	} {
		at := p.innermostFrame(strings.NewReplacer("DIR", p.dir, "MARK", errorMark).Replace(output))
		if got := fmt.Sprintf("%s:%d", filepath.ToSlash(at.File), at.Line); got != want {
			t.Errorf("%s, want %s in:\n%s", got, want, output)
		}
	}
}

func TestFramesInFoldersWithSpaces(t *testing.T) {
	p := newProject(t.TempDir(), nil)
	for _, tt := range []struct{ file, output string }{
		{"take.mjs", "MARK\n    at file://DIR/my%20shop%20(2)/take.mjs:4:1"},
		{"take.mjs", "MARK\n    at async release (file://DIR/my%20shop%20(2)/take.mjs?v=1:4:1)"},
		{"take.cjs", "MARK\n    at Lock.free [as release] (DIR/my shop (2)/take.cjs:4:1)"},
		{"take.cjs", "MARK\n    at async DIR/my shop (2)/take.cjs:4:1"},
		{"take.rb", "MARK\n\tfrom DIR/my shop (2)/take.rb:4:in `release'"},
		{"take.php", "RedisException: MARK in DIR/my shop (2)/take.php:4"},
	} {
		name := filepath.Join("my shop (2)", tt.file)
		file := filepath.Join(p.dir, name)
		if err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o755), os.WriteFile(file, nil, 0o644)); err != nil {
			t.Fatal(err)
		}
		if at := p.innermostFrame(strings.NewReplacer("DIR", p.dir, "MARK", errorMark).Replace(tt.output)); at.File != name || at.Line != 4 {
			t.Errorf("got %v in:\n%s", at, tt.output)
		}
	}
}

func TestFramePath(t *testing.T) {
	for name, want := range map[string]string{
		"file:///C:/my%20shop/take.mjs": "C:/my shop/take.mjs",
		"file://host/share/take.mjs":    "//host/share/take.mjs",
		"file:///%E9%94%81/take.mjs":    "/锁/take.mjs",
		`C:\shop\take.cjs`:              `C:\shop\take.cjs`,
		"/a%20b/take.cjs":               "/a%20b/take.cjs",
	} {
		if got := framePath(name); got != want {
			t.Errorf("framePath(%q) = %q, want %q", name, got, want)
		}
	}
}
