package awaitsites

import (
	"slices"
	"strings"
	"testing"

	"github.com/grafana/sobek"
	"github.com/grafana/sobek/file"
	"github.com/grafana/sobek/parser"
)

// readWork returns the calls of a section, with a "!" before those that are not awaited.
func readWork(t *testing.T, source string, section Section) string {
	t.Helper()
	tree, err := sobek.Parse("job.js", source, parser.IsModule)
	if err != nil {
		t.Fatal(err)
	}
	globals := strings.Fields("console fetch JSON Promise Set setInterval setTimeout")
	work := ReadWork(tree.Body, Source{
		Text:      source,
		Line:      func(at file.Idx) int { return tree.File.Position(int(at) - tree.File.Base()).Line },
		HasGlobal: func(name string) bool { return slices.Contains(globals, name) },
	}, section)

	var calls []string
	for _, call := range work.Calls {
		if call.Unawaited {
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
		{"a returned promise", "return pay(id);", "pay()"},
		{"a promise in a returned object", "return { receipt: pay(id) };", "!pay()"},
		{"a promise that is awaited later", "const paid = pay(id); await paid;", "pay()"},
		{"a promise that is only passed on", "const order = db.find(id); await pay(order);", "!db.find() pay()"},
		{"a promise that is taken for its value", "const order = db.find(id); await order.save(order.total);", "!db.find() order.save()"},
		{"a list of promises", "const all = []; all.push(pay(id)); await Promise.all(all);", "pay()"},
		{"an awaited map", "await Promise.all(id.items.map((item) => pay(item)));", "pay()"},
		{"a forEach", "id.items.forEach(async (item) => { await pay(item); });", "!pay()"},
		{"a chain", "await db.select().from(id).catch(() => {});", "db.select().from()"},
		{"a chain without await", "pay(id).catch(() => {});", "!pay()"},
		{"built-ins", "console.log(JSON.stringify(id.trim()), randomUUID()); const seen = new Set(); seen.add(id);", ""},
		{"a request", "fetch(id);", "!fetch()"},
		{"a service's method with a built-in's name", "db.push(id);", "!db.push()"},
		{"a watchdog", "setInterval(() => extend(id), 1000);", ""},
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
		{"only a call without await", "async () => { pay(id); }", "!pay()"},
		{"a last call without await", "async () => { await pay(id); db.markPaid(id); }", "pay() !db.markPaid()"},
		{"an option", "{ task: async () => { pay(id); } }", "!pay()"},
		{"a function of the file", "collect", "db.find() !pay()"},
		{"a call of such a function", "() => collect(id)", "db.find() !pay()"},
		{"such a call without await", "() => { collect(id); }", "!collect()"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			source := `async function withLock(key, fn) {
  if (!(await acquire(key))) return;
  try { await fn(); }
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
