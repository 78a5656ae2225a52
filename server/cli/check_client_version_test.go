package cli

import "testing"

func TestCheckNamesTheAssumedClientOfAnError(t *testing.T) {
	const (
		client = "import { createClient } from 'redis';\nconst redis = await createClient().connect();\n"
		set    = "redis.set(name, crypto.randomUUID(), { condition: 'NX', expiration: { type: 'EX', seconds: 10 } })"
		hint   = `Lockstep assumed node-redis 5; for another version, import "redis@6", or pass --client redis@6`
	)
	for name, code := range map[string]string{
		"a pair of functions": "export const lock = (name) => " + set + ";\nexport const unlock = (name) => redis.del(name);",
		"a function with its own work": "import { db } from './db.js';\nexport async function ship(id) {\n" +
			"const name = `lock:${id}`;\nif (await " + set + ") try { await db.ship(id); } finally { await redis.del(name); } }",
	} {
		t.Run(name, func(t *testing.T) {
			expectOutput(t, []string{"check", programFile(t, client+code)}, exitUsage, hint)
		})
	}
}
