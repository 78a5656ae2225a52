package awaitsites

import (
	"slices"
	"strings"
	"testing"

	"github.com/grafana/sobek"
	"github.com/grafana/sobek/file"
	"github.com/grafana/sobek/parser"
)

// readWork returns the calls of a section, with a "?" before those that are unplaced, and a "!" before
// the others that are not awaited.
func readWork(t *testing.T, source string, section Section) string {
	t.Helper()
	tree, err := sobek.Parse("job.js", source, parser.IsModule)
	if err != nil {
		t.Fatal(err)
	}
	globals := strings.Fields("Boolean console fetch JSON Promise Set setInterval setTimeout")
	work := ReadWork(tree.Body, Source{
		Text:      source,
		Line:      func(at file.Idx) int { return tree.File.Position(int(at) - tree.File.Base()).Line },
		HasGlobal: func(name string) bool { return slices.Contains(globals, name) },
	}, section)

	var calls []string
	for _, call := range work.Calls {
		if call.Stage == Unplaced {
			call.Text = "?" + call.Text
		} else if call.Unawaited {
			call.Text = "!" + call.Text
		}
		calls = append(calls, call.Text)
	}
	return strings.Join(calls, " ")
}

func TestReadWorkListsTheCallsUnderALock(t *testing.T) {
	for _, tt := range []struct{ name, code, want string }{
		{"a forgotten await", "pay(id);", "!pay()"},
		{"both branches", "if (id) await pay(id); else await db.debit(id);", "pay() db.debit()"},
		{"a returned promise", "if (id) return pay(id);", "pay()"},
		{"a promise in a returned object", "if (id) return { receipt: pay(id) };", "!pay()"},
		{"a promise that is awaited later", "const paid = pay(id); await paid;", "pay()"},
		{"a promise that is only passed on", "const order = db.find(id); await pay(order);", "!db.find() pay()"},
		{"a promise that is taken for its value", "const order = db.find(id); await order.save(order.total);", "!db.find() order.save()"},
		{"a list of promises", "const all = []; all.push(pay(id)); await Promise.all(all);", "pay()"},
		{"an awaited map", "await Promise.all(id.items.map((item) => pay(item)));", "pay()"},
		{"a map without Promise.all", "await id.items.map(async (item) => { await db.find(item); await pay(item); });", "id.items.map() !db.find() ?pay()"},
		{"a forEach", "id.items.forEach(async (item) => { await pay(item); });", "!pay()"},
		{"a chain", "await db.select().from(id).catch(() => {});", "db.select().from()"},
		{"a chain without await", "pay(id).catch(() => {});", "!pay()"},
		{"built-ins", "console.log(JSON.stringify(id.trim()), randomUUID()); const seen = new Set(); seen.add(id);", ""},
		{"a request", "fetch(id);", "!fetch()"},
		{"a service's method with a built-in's name", "db.push(id);", "!db.push()"},
		{"a watchdog", "setInterval(() => held.extend(5000), 1000);", ""},
		{"a timer", "setTimeout(() => pay(id), 10); setInterval(db.poll, 10);", "?pay() ?db.poll()"},
		{"a helper's timer", "const later = () => { setTimeout(pay, 10); }; later();", "?pay()"},
		{"a sleep", "await new Promise((resolve) => setTimeout(resolve, 10)); await pay(id);", "pay()"},
		{"a listener", "db.on('ready', () => pay(id));", "!db.on() ?pay()"},
		{"a handler that nothing awaits", "db.find(id).then(() => pay(id));", "!db.find() ?pay()"},
		{"the rest of a forEach", "id.items.forEach(async (item) => { await db.find(item); await pay(item); });", "!db.find() ?pay()"},
		{"a passed function", "await Promise.all(id.items.map(pay)); await db.find(id).then(db.save);", "pay() db.find() db.save()"},
		{"a passed built-in", "id.items.filter(Boolean);", ""},
		{"a tagged template", "await db.sql`update orders`;", "db.sql()"},
		{"an import", "await import('printer');", ""},
		{"a function that is only stored", "db.hooks.done = () => pay(id);", "?pay()"},
		{"a release", "await release(id); await pay(id);", ""},
		{"a release in a branch", "if (await db.find(id)) await release(id); await pay(id);", "db.find() ?pay()"},
		{"a release in a loop", "for (const item of id.items) { await pay(item); await release(id); }", "?pay()"},
		{"a release in a case", "switch (id) { case 1: await release(id); case 2: await pay(id); break; default: await db.save(); }", "?pay() db.save()"},
		{"a release before a labelled break", "out: for (;;) { for (;;) { await release(id); break out; } } await pay(id);", ""},
		{"a release on a timer", "setTimeout(() => release(id), 10); await pay(id);", "?pay()"},
		{"a release through the result", "await held.unlock(); await pay(id);", ""},
		{"a flag that records a release", "let done = false; if (id) { await release(id); done = true; } if (!done) await pay(id);", "pay()"},
		{"a flag that other code sets", "let lost = false; db.on(() => { lost = true; }); if (lost) await release(id); await pay(id);", "!db.on() ?pay()"},
		{"a flag that a watchdog sets", "let lost = false; setInterval(() => { lost = !held.extend(); }); if (lost) await release(id); await pay(id);", "?pay()"},
		{"an untried script on the key", "if (id) await db.eval(DROP, { keys: [keyOf(id)] }); await pay(id);", "?pay()"},
		{"a watchdog's script", "setInterval(() => db.eval(RENEW, 1, keyOf(id))); await pay(id);", "pay()"},
		{"the release of something else", "await db.release(); await pay(id);", "db.release() pay()"},
		{"an early release", "if (id) { await release(id); return; } await pay(id);", "pay()"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			source := `import { db } from 'db'; import { randomUUID } from 'node:crypto';
export async function job(id) { before();
  const held = await acquire(keyOf(id));
  if (!held) return refuse();
  try { await work();
    ` + tt.code + `
  } finally { await release(id); }
  after();
}`
			got := readWork(t, source, Section{Acquisition: []string{"3"}, Work: []string{"5"}, Release: []string{"7"}})
			if want := strings.TrimSpace("work() " + tt.want); got != want {
				t.Errorf("got %q, want %q", got, want)
			}
		})
	}
}

func TestReadWorkLooksIntoAWrappersCallback(t *testing.T) {
	for _, tt := range []struct{ name, callback, want string }{
		{"an imported function", "db.save", "db.save()"},
		{"only a call without await", "async () => { pay(id); }", "!pay()"},
		{"a last call without await", "async () => { await pay(id); db.markPaid(id); }", "pay() !db.markPaid()"},
		{"an option", "{ task: async () => { pay(id); } }", "!pay()"},
		{"a function of the file", "collect", "db.find() !pay()"},
		{"a call of such a function", "() => collect(id)", "db.find() !pay()"},
		{"such a call without await", "() => { collect(id); }", "!collect()"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			callee := "fn"
			if strings.HasPrefix(tt.callback, "{") {
				callee = "fn.task"
			}
			source := `async function withLock(key, fn) {
  if (!(await acquire(key))) return;
  try { await ` + callee + `(); }
  finally { await release(key); }
}
async function collect(id) { await db.find(id); pay(id); }
export async function job(id) { await withLock(id, ` + tt.callback + `); }`
			got := readWork(t, source, Section{Acquisition: []string{"7", "2"}, Work: []string{"7", "3"}, Release: []string{"4"}})
			if got != tt.want {
				t.Errorf("got %q, want %q", got, tt.want)
			}
		})
	}
}

func TestReadWorkTakesTheLocksOwnChainForAwaited(t *testing.T) {
	const source = `app.post('/pay', (req) => {
  acquire(req.id)
    .then(() => { notify(req); return pay(req); })
    .finally(() => release(req.id));
});`
	got := readWork(t, source, Section{Acquisition: []string{"2"}, Work: []string{"3"}, Release: []string{"4"}})
	if want := "!notify() pay()"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestReadWorkLeavesTheWorkUnderAnotherKeyUnplaced(t *testing.T) {
	for key, want := range map[string]string{"id": "close() pay()", "id + nonce": "close() ?pay()"} {
		source := `async function withLock(key, fn) {
  if (!(await acquire(key))) throw new Error('busy');
  try { await fn(); }
  finally { await release(key); }
}
export async function job(id, nonce) { await withLock(id, () => close(id));
  await withLock(` + key + `, () => pay(id)); }`
		got := readWork(t, source, Section{Acquisition: []string{"6", "2"}, Work: []string{"6", "3"}, Release: []string{"4"}})
		if got != want {
			t.Errorf("with the key %s: got %q, want %q", key, got, want)
		}
	}
}
