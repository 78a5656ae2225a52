package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// exitsWith runs a command, checks its status and returns both of its outputs.
func exitsWith(t *testing.T, want int, args ...string) string {
	t.Helper()
	var out strings.Builder
	if status := Run(t.Context(), args, &out, &out); status != want {
		t.Fatalf("lockstep %q: exit status %d, want %d: %s", args, status, want, &out)
	}
	return out.String()
}

func programFile(t *testing.T, source string) string {
	name := filepath.Join(t.TempDir(), "my.js")
	if err := os.WriteFile(name, []byte(source), 0o600); err != nil {
		t.Fatal(err)
	}
	return name
}

func TestExploreBlamesItsFaultsOnlyIfItInjectedOne(t *testing.T) {
	const release = "export const release = (redis, key) => redis.del(key);"
	const race = `export async function acquire(redis, key, token) {
  if (await redis.get(key)) return false;
  return redis.set(key, token, 'PX', 20000);
}
`
	const atomic = "export const acquire = (redis, key, token) => redis.set(key, token, 'PX', 5000, 'NX');\n"
	const excuse = "decide whether your program must tolerate these faults"

	out := expectOutput(t, []string{"explore", programFile(t, race+release)}, exitFailed, "No extra fault is needed")
	if strings.Contains(out, excuse) {
		t.Errorf("got %q for a failure without a fault:\n%s", excuse, out)
	}
	expectOutput(t, []string{"explore", programFile(t, atomic+release), "--goal", "violated(foreign-release)"}, exitFailed, excuse)
}

func TestExploreNamesTheLineOfAPlainDEL(t *testing.T) {
	const lock = `export const acquire = (redis, key, token) => redis.set(key, token, 'PX', 5000, 'NX');
export const release = (redis, key) => redis.del(key);`
	expectOutput(t, []string{"explore", programFile(t, lock), "--world", "first-lock"}, exitFailed, "lock with DEL at line 2.")
}
