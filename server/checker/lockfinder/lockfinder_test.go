package lockfinder

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"
)

const lock = `export async function acquireLock(redis, key) { return redis.set(key, 'x', 'PX', 5000, 'NX') }`

func writeFiles(t *testing.T, files map[string]string) string {
	t.Helper()
	root := t.TempDir()
	for name, text := range files {
		file := filepath.Join(root, filepath.FromSlash(name))
		if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	return root
}

func search(t *testing.T, folder string, exclude ...string) map[string]Evidence {
	t.Helper()
	result, err := Search(t.Context(), folder, exclude)
	if err != nil || len(result.Unread) > 0 {
		t.Fatal(err, result)
	}
	found := map[string]Evidence{}
	for _, f := range result.Files {
		found[filepath.ToSlash(strings.TrimPrefix(f.Path, folder+string(filepath.Separator)))] = f.Evidence
	}
	return found
}

func TestEvidence(t *testing.T) {
	utf16, _ := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(lock)
	files := map[string]struct {
		source string
		want   Evidence
	}{
		"lock.js":       {lock, Definition},
		"utf16.js":      {utf16, Definition},
		"options.ts":    {"class JobLock { constructor(@Inject() private r: Redis) {}\n take() { return this.r.set('k', 1, {\n nx: true }) } }", Definition},
		"lua.js":        {"const mutex = `return redis.call('set', KEYS[1], ARGV[1], \"NX\")`", Definition},
		"library.ts":    {"import Redlock from 'redlock'\nexport const guard = new Redlock([redis])", Definition},
		"unnamed.js":    {`const a = (r, k) => r.set(k, 1, 'NX'), b = "redis.call('del', KEYS[1])"`, Definition},
		"route.tsx":     {"export async function action() { await redis.set('lock', 1, 'NX'); return <p>it's done</p> }", Definition},
		"broken.js":     {"const lock = = redis.set('k', 1, 'NX')", Definition},
		"unknown.ts":    {"import { Lock } from '@redis-tools/lock'\nexport class Guard extends Lock {}", Caller},
		"job-lock.js":   {"async function run() { if (await redis.get('a')) return; await redis.set('a', 1); await job(); await redis.del('a') }", Named},
		"in-flight.js":  {"if (await r.set('busy', 1, 'NX')) try { await job() } finally { await r.del('busy') }", Suspected},
		"check-then.js": {"async function f() { if (await redis.get('lock')) return; await redis.set('lock', 1); try { await job() } finally { await redis.del('lock') } }", Suspected},
		"service.ts":    {"class A { async acquireLock(k) { return !await this.cacheService.exists(k) && this.cacheService.set(k, 1) }\n release(k) { this.cacheService.del(k) } }", Suspected},
		"race.js":       {"export async function acquire(redis, k) { return !await redis.get(k) && redis.set(k, 1) }\nexport const release = (redis, k) => redis.del(k)", Suspected},
		"client.js":     {"const client = new Redis()\nexport async function acquire(k) { if (await client.get(k)) return false; await client.set(k, 1); return true }\nexport const release = (k) => client.del(k)", Suspected},
		"metered.js":    {"const stats = new Redis()\nexport async function acquire() { await stats.incr('open') }\nexport const release = () => stats.decr('open')", none},
		"pool.js":       {"export function acquire(id) { busy.set(id, new Redis()) }\nexport const release = (id) => busy.delete(id)", none},
		"field.js":      {"export const acquireLock = (r, k) => r.call('HSETEX', 'locks', 'FNX', 'PX', 500, 'FIELDS', 1, k, 1)", Definition},
		"request.js":    {"export default (redis, res) => { redis.set('k', 'LOCKED'); res.on('finish', () => redis.expire('k', 0)) }", Suspected},
		"locker.ts":     {"const script = readFileSync('take.lua'); export const take = (k) => run(script, k)", Named},
		"store-lock.js": {"export async function acquire(k) { await store.set(k, 1) }", Named},
		"sdk.ts":        {"import { RedlockService } from '@company/sdk'\nexport const run = (redlock: RedlockService) => redlock.lock('a')", Caller},
		"caller.js":     {"import { acquireLock as getLock } from './lock.js'\nawait getLock()", Caller},
		"barrel.ts":     {"import { acquireLock } from '@app/shared'\nawait acquireLock()", Caller},
		"injected.ts":   {"import { JobLock } from '@app/shared'\nclass A { constructor(private l: JobLock) {}\n async run() { await this.l.acquire() } }", Caller},

		"comment.js":   {"// A lock would use redis.set(key, 1, 'NX').\nexport const x = 1", none},
		"dedupe.js":    {"export const first = (id) => redis.set(`seen:${id}`, 1, 'EX', 60, 'NX')", none},
		"wrapper.js":   {"export const setnx = (k, v) => redis.setnx(k, v), del = (k) => redis.del(k)", none},
		"blocklist.js": {"export const blockUser = (id, clock) => redis.set('BLOCKED:' + id, clock, 'NX')", none},
		"account.js":   {"export const lockAccount = (id) => redis.setex(id, 60, 1), unlockAccount = (id) => redis.del(id)", none},
		"status.js":    {"import { isLocked } from './lock.js'\nawait isLocked()", none},
		"table.js":     {strings.Repeat("export const rows = []\n", 60000), none},
		"expired.js":   {"await orders.clearExpiredLocks()", none},
		"apart.js":     {"export const seen = (id) => redis.set(id, 1, 'NX'), visible = (form) => form.lockedFields", none},
		"memo.js":      {"export const add = (k) => redis.set(k, 1), drop = (k) => redis.del(k); export function save(row) { try { row.lock() } finally { row.end() } }", none},
		"set-up.ts":    {"import { LockModule } from '@redis-tools/lock'\nexport const imports = [LockModule.forRoot()]", none},
		"test.js":      {lock, none},
		"screen.js":    {"import { screen } from './device.js'\nawait screen.lock()", none},
	}
	sources := map[string]string{}
	for name, f := range files {
		sources[name] = f.source
	}
	found := search(t, writeFiles(t, sources))
	for name, f := range files {
		if found[name] != f.want {
			t.Errorf("%s has evidence %d, want %d", name, found[name], f.want)
		}
	}
}

func TestCallers(t *testing.T) {
	// A name that starts with "no" must not be chosen. The others must be callers, apart from the locks.
	projects := map[string]map[string]string{
		"wrappers": {
			"lock.js":          lock,
			"waiting.js":       "import { acquireLock } from './lock.js'\nexport async function acquireLockWithWait(k) { while (!await acquireLock(r, k)); }",
			"job.js":           "import { acquireLockWithWait } from './waiting.js'\nexport async function lockSeat(id) { await acquireLockWithWait(id); await book(id) }",
			"no-controller.js": "import { lockSeat } from './job.js'\nexport const post = (id) => lockSeat(id)",
		},
		"an instance from a factory": {
			"lock.js":     "export function createLockClient(r) { const take = (k) => r.set(k, 1, 'NX'); return { async coalesce(k, f) { if (await take(k)) await f() } } }",
			"no-index.js": "import { createLockClient } from './lock.js'\nexport const jobLock = createLockClient(redis)",
			"cron.js":     "import { jobLock } from './no-index.js'\nexport const tick = () => jobLock.coalesce('a', run)",
			"no-stop.js":  "import { jobLock } from './no-index.js'\nexport const stop = () => jobLock.close()",
		},
		"an instance of a class": {
			"lock.js":     "export class JobLock { take(k) { return this.r.set(k, 1, 'NX') } }",
			"no-index.js": "import { JobLock } from './lock.js'\nexport const cronLock = new JobLock(redis)",
			"cron.js":     "import { cronLock } from './no-index.js'\nexport const tick = () => cronLock.coalesce('a', run)",
		},
		"an index file": {
			"lock.js":     lock,
			"no-index.js": "export * from './lock.js'",
			"job.js":      "import { acquireLock } from './no-index.js'\nawait acquireLock()",
		},
		"an import that does not resolve": {
			"lock.js":    "export const acquire = (k) => redis.set(k, 1, 'NX')",
			"job.js":     "import { acquire } from '@app/lock'\nawait acquire()",
			"no-pool.js": "import { acquire } from '@app/pool'\nawait acquire()",
		},
		"a package on a shared object": {
			"no-server.js": "const Lock = require('ioredfour')\nserver.lock = new Lock({ redis })",
			"move.js":      "module.exports = (server) => server.lock.waitAcquireLock('a', 100, () => {})",
			"no-local.js":  "class Cache { run() { return this.lock.acquire('a') } }",
		},
		"a base class": {
			"lock.ts": "import { BaseLock } from '@app/base'\nexport class RedisLock extends BaseLock { take(k) { return this.r.set(k, 1, 'NX') } }",
			"base.ts": "export abstract class BaseLock { async withLock(k, f) { await this.take(k); await f() } }",
		},
		"other functions": {
			"lock.js":     lock + "\nexport const dropLockedFields = (form) => form.drop(), cached = (k) => redis.get(k)",
			"no-sql.js":   "export const acquireLock = (db) => db.query('SELECT pg_advisory_lock(1)')",
			"no-orm.js":   "import { acquireLock } from './no-sql.js'\nawait acquireLock(db)",
			"no-form.js":  "import { dropLockedFields } from './lock.js'\nawait dropLockedFields(form)",
			"no-pools.js": "import { cached } from './lock.js'\nasync function lockPool(id) { await cached(id) }\nawait lockPool(1)",
			"no-type.ts":  "import './lock.js'\nexport interface Store { acquireLock(key: string): Promise<void> }",
		},
		"a default export": {
			"lock.js": "module.exports = async (k) => redis.set(k, 1, 'NX')",
			"job.js":  "const obtainLock = require('./lock')\nobtainLock('a').then(run)",
		},
	}
	for title, files := range projects {
		found := search(t, writeFiles(t, files))
		for name := range files {
			want := Caller
			if strings.HasPrefix(name, "lock.") {
				want = Definition
			} else if strings.HasPrefix(name, "no-") {
				want = none
			}
			if found[name] != want {
				t.Errorf("%s: %s has evidence %d, want %d", title, name, found[name], want)
			}
		}
	}
}

func TestUnrelatedFunctions(t *testing.T) {
	result, err := Search(t.Context(), writeFiles(t, map[string]string{
		"lock.js": lock + "\nexport function other() {}",
		"orders.js": `import { acquireLock } from './lock.js'
			export class Orders { async pay() { await acquireLock() } retry() { return this.pay() } list() { redis.set('k', 1) } }
			export const once = () => redis.set('k', 1, 'NX'), total = () => 1`,
	}), nil)
	if err != nil || len(result.Files) != 2 || result.Files[0].Unrelated != nil || !slices.Equal(result.Files[1].Unrelated, []string{"list", "total"}) {
		t.Errorf("got %+v, %v", result, err)
	}
}

func TestFilesThatAreTooLargeAreListed(t *testing.T) {
	root := writeFiles(t, map[string]string{"a.js": "", "b.js": "", "lock.js": lock})
	large := []string{filepath.Join(root, "a.js"), filepath.Join(root, "b.js")}
	for _, file := range large {
		if err := os.Truncate(file, maxSize+1); err != nil {
			t.Fatal(err)
		}
	}

	result, err := Search(t.Context(), root, nil)
	if err != nil || len(result.Files) != 1 || result.Searched != 3 {
		t.Fatalf("got %+v, %v", result, err)
	}
	if !slices.EqualFunc(result.Unread, large, func(u Unread, file string) bool { return u.Path == file && u.Err != nil }) {
		t.Errorf("the unread files are %v", result.Unread)
	}
}

func TestSkippedFiles(t *testing.T) {
	files := map[string]string{
		".git/HEAD": "", ".gitignore": "dist/\r\n*.gen.js\n!kept.gen.js\n/top.js\n", "app/.gitignore": "local.js",
		"app/bundle.js": lock + strings.Repeat(";a()", 5000),
	}
	for name := range strings.FieldsSeq(`app/lock.js app/kept.gen.js app/top.js app/legacy/lock.js local.js top.js app/local.js app/a.gen.js app/dist/lock.js
		app/node_modules/x/lock.js app/.next/lock.js app/lock.test.js app/test/lock.js app/lock.d.ts app/lock.py`) {
		files[name] = lock
	}
	root := writeFiles(t, files)
	if err := os.Symlink(writeFiles(t, map[string]string{"lock.js": lock}), filepath.Join(root, "app", "outside")); err != nil {
		t.Log("no link:", err)
	}
	for _, tt := range []struct {
		folder, want string
		exclude      []string
	}{
		{".", "app/kept.gen.js app/legacy/lock.js app/lock.js app/top.js local.js", nil},
		{"app", "kept.gen.js legacy/lock.js lock.js top.js", nil},
		{"app", "lock.js top.js", []string{"legacy/", "*.gen.js"}},
		{"app/dist", "lock.js", nil},
		{"app/test", "lock.js", nil},
	} {
		found := search(t, filepath.Join(root, tt.folder), tt.exclude...)
		if got := strings.Join(slices.Sorted(maps.Keys(found)), " "); got != tt.want {
			t.Errorf("%s without %q: found %s, want %s", tt.folder, tt.exclude, got, tt.want)
		}
	}
}
