package cli

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"lockstep/internal/testenv"
	"lockstep/server/internal/editions"
	"lockstep/server/internal/program/driver"
	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/sim/world"
)

const (
	exportsOnly   = "testdata/cases/programs/exports-only.js"
	releaseScript = `"if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end"`
)

func expectOutput(t *testing.T, args []string, wantStatus int, want ...string) string {
	t.Helper()
	out, status := runAndCapture(t, args...)
	for _, text := range want {
		if status != wantStatus || !strings.Contains(out, text) {
			t.Errorf("%v: status %d, want %d and %q:\n%s", args, status, wantStatus, text, out)
			break
		}
	}
	return out
}

func TestDriverStyles(t *testing.T) {
	testenv.Long(t)
	archive, err := os.ReadFile("testdata/drivers/styles.txt")
	if err != nil {
		t.Fatal(err)
	}
	for _, section := range strings.Split(string(archive), "\n-- ")[1:] {
		name, source, _ := strings.Cut(section, " --\n")
		t.Run(name, func(t *testing.T) {
			header, _, _ := strings.Cut(strings.TrimPrefix(source, "// "), "\n")
			want := strings.Split(header, " | ")
			status, err := strconv.Atoi(want[0])
			if err != nil {
				t.Fatal(err)
			}
			dir := writeProject(t, map[string]string{name: strings.ReplaceAll(source, "RELEASE", releaseScript)})
			present := slices.DeleteFunc(slices.Clone(want[1:]), func(text string) bool { return strings.HasPrefix(text, "!") })
			out := expectOutput(t, []string{"check", "--verbose", filepath.Join(dir, name)}, status, present...)
			for _, text := range want[1:] {
				if absent, ok := strings.CutPrefix(text, "!"); ok && strings.Contains(out, absent) {
					t.Errorf("the output has %q:\n%s", absent, out)
				}
			}
		})
	}
}

func TestRunDrivesModule(t *testing.T) {
	expectOutput(t, []string{"run", exportsOnly, "--brief"}, 0, "await exports.acquire(", "await exports.release(", "Assumptions", "charged exactly once")
	expectOutput(t, []string{"run", exportsOnly, "--brief", "--lang", "zh"}, 0, "返回真值即表示获取锁成功")
	expectOutput(t, []string{"run", exportsOnly, "--brief", "--lang", "ms"}, 0, "berjaya memperoleh kunci jika")
}

func TestRunTakesAnAwaitForTheWork(t *testing.T) {
	const script = "testdata/cases/programs/timer-as-work.js"
	expectOutput(t, []string{"run", script, "--brief"}, 0, "inline.workAt(5);", "charged exactly once")
}

func TestRunWithoutLockIsUnchanged(t *testing.T) {
	file := filepath.Join(writeProject(t, map[string]string{"hello.js": "console.log('hello');\n"}), "hello.js")
	if out := expectOutput(t, []string{"run", file}, 1, "never did the work", "verdict error"); strings.Contains(out, "driver") {
		t.Errorf("a driver is mentioned:\n%s", out)
	}
}

func TestExploreLinkReplaysDriver(t *testing.T) {
	out := expectOutput(t, []string{"explore", exportsOnly, "--budget", "200", "--format", "json"}, 1, "Generated driver")
	var report exploreReport
	if err := json.Unmarshal([]byte(regexp.MustCompile(`(?m)^\{.*`).FindString(out)), &report); err != nil {
		t.Fatal(err)
	}
	r, err := run.Parse(report.Link)
	if err != nil {
		t.Fatal(err)
	}
	source, _ := os.ReadFile(exportsOnly)
	if program, calls := driver.Split(r.WholeProgram()); program != string(source) || !strings.Contains(calls, "exports.acquire(") {
		t.Errorf("the link holds %q and %q", program, calls)
	}
	library, _ := editions.OpenBuiltin(r.Scenario)
	editions.Attach(library)
	library.SetProgramRunner(programWorkers)
	engine := world.NewEngine()
	defer engine.Close()
	events, err := library.Play(engine, r, 0)
	if err != nil || events[len(events)-1].Verdict != trace.VerdictBroken {
		t.Errorf("the link does not replay the failure: %v", err)
	}
}

func TestOwnDriver(t *testing.T) {
	testenv.Long(t)
	dir := writeProject(t, map[string]string{
		"lock.ts": "import { store } from './store';\nconst take = (id: string) => store.set('k', id, 'PX', 5000, 'NX');\n" +
			"const drop = () => store.del('k');\nexport { take as begin };\nexport default { drop };\n",
		"store.ts":   "import Redis from 'ioredis';\nexport const store = new Redis();\n",
		"imports.js": "import { id, work } from 'lockstep';\nimport locks, { begin } from './lock';\nif (await begin(id)) { await work(); await locks.drop(); }\n",
		"names.js":   "const { id, work } = require('lockstep');\nif (await take(id)) { await work(); await drop(); }\n",
		"throws.js":  "// A comment.\n" + "// --- Your code runs here. ---\n\nnull.x;\n",
		"syntax.js":  "\nlet let = ;\n",
		"empty.js":   "",
	})
	with := func(command, file string) []string {
		return []string{command, filepath.Join(dir, "lock.ts"), "--driver", filepath.Join(dir, file)}
	}
	expectOutput(t, with("run", "imports.js"), 0, "charged exactly once")
	expectOutput(t, with("run", "names.js"), 0, "charged exactly once")
	expectOutput(t, with("check", "names.js"), 1, "lock.ts:3: error")
	expectOutput(t, with("explore", "names.js"), 1, "--driver ")
	expectOutput(t, with("run", "throws.js"), 1, "driver line 4")
	expectOutput(t, with("run", "syntax.js"), 2, "driver line 2", "SyntaxError")
	expectOutput(t, with("run", "empty.js"), 2, "is empty")
	expectOutput(t, with("run", "absent.js"), 2, "absent.js")
	expectOutput(t, []string{"run", "redlock", "--driver", filepath.Join(dir, "names.js")}, 2, "--driver applies only to a program")
}

func TestPrintedDriverCanBePassedBack(t *testing.T) {
	dir := writeProject(t, map[string]string{"lock.js": "import { redis } from './redis';\n" +
		"export const acquire = (key, token) => redis.set(key, token, { NX: true, EX: 5 });\nexport const release = (key) => redis.del(key);\n"})
	file, saved := filepath.Join(dir, "lock.js"), filepath.Join(dir, "driver.js")
	out := expectOutput(t, []string{"run", file, "--brief"}, 0, "node-redis")
	_, printed, _ := strings.Cut(out, "Generated driver\n")
	printed, _, _ = strings.Cut(printed, "Assumptions")
	if err := os.WriteFile(saved, []byte(printed), 0o600); err != nil {
		t.Fatal(err)
	}
	expectOutput(t, []string{"run", file, "--brief", "--driver", saved}, 0, regexp.MustCompile(`(?s)redlock, seed 0.*verdict ok`).FindString(out), "exactly once")
}
