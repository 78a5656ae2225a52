package filecheck

import (
	"slices"
	"strings"
	"testing"

	"lockstep/internal/testenv"
	"lockstep/server/internal/checking/lockcheck"
	"lockstep/server/internal/program/driver"
	"lockstep/sim/trace"
)

func checkFiles(t *testing.T, files map[string]string) *lockcheck.Report {
	t.Helper()
	testenv.Long(t)
	t.Parallel()
	outcome, err := check(t, Job{Program: must(pack(t, files, "lock.js"))})
	if err != nil {
		t.Fatal(explain(err))
	}
	return outcome.Report
}

func TestFindingIsNotInAScriptWrapper(t *testing.T) {
	r := checkFiles(t, map[string]string{"lock.js": `import Redis from 'ioredis';
import { compile } from './scripts.js';
const redis = new Redis(), remove = compile("return redis.call('del', KEYS[1])", 1);
export const acquire = (key) => redis.set(key, crypto.randomUUID(), 'EX', 5, 'NX');
export const release = (key) => remove(redis, [key]).catch(() => 0);
`, "scripts.js": `import { createHash } from 'crypto';
export function compile(script, keys) {
  const sha = createHash('sha1').update(script).digest('hex');
  return async function cachedEval(client, args) {
    try {
      return await client.evalsha(sha, keys, ...args);
    } catch {
      return await client.eval(script, keys, ...args);
    }
  };
}
`})
	want := lockcheck.Position{File: trace.ProgramFile, Line: 5}
	if len(r.Findings) != 1 || r.Findings[0].ID != lockcheck.OwnerOnlyRelease || r.Findings[0].Position != want {
		t.Errorf("got %s, want owner-only-release at %v", verdictOf(r), want)
		for _, f := range r.Findings {
			t.Log(f.Position)
		}
	}
}

func TestFindingsLeaveAGeneratedDriver(t *testing.T) {
	at := func(file string, line int) lockcheck.Position { return lockcheck.Position{File: file, Line: line} }
	r := &lockcheck.Report{Acquires: at(trace.ProgramFile, 3), Findings: []lockcheck.Finding{{Position: at(driver.File, 9)}, {Position: at("lib.js", 7)}}}
	if leaveDriver(r); r.Findings[0].Position != r.Acquires || r.Findings[1].Position != at("lib.js", 7) {
		t.Errorf("the findings are at %v and %v", r.Findings[0].Position, r.Findings[1].Position)
	}
}

func TestStoryDoesNotCiteAGeneratedDriver(t *testing.T) {
	story := lockcheck.NewText("skip.unreached", "line", lockcheck.Position{File: driver.File, Line: 9})
	r := &lockcheck.Report{Acquires: lockcheck.Position{File: trace.ProgramFile, Line: 3}, Findings: []lockcheck.Finding{{Story: story}}}
	if leaveDriver(r); !strings.Contains(english(r.Findings[0].Story), "line 3 ") {
		t.Errorf("the story is: %s", english(r.Findings[0].Story))
	}
}

func TestRefusedClientThatDeletesTheKeyBreaksExclusion(t *testing.T) {
	r := checkFiles(t, map[string]string{"lock.js": `import Redis from 'ioredis';
const redis = new Redis();
export async function withLock(key, fn) {
  const token = String(Date.now());
  try {
    if (await redis.set(key, token, 'EX', 5, 'NX')) await fn();
  } finally {
    await redis.eval("if redis.call('get', KEYS[1]) == ARGV[1] then redis.call('del', KEYS[1]) end", 1, key, token);
  }
}
`})
	if !hasFinding(r, lockcheck.UniqueToken) || slices.Contains(r.Passed, lockcheck.MutualExclusion) {
		t.Errorf("found %s, and passed %v", verdictOf(r), r.Passed)
	}
}
