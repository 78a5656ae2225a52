package checkreport

import "testing"

func TestHidePasswords(t *testing.T) {
	for _, tt := range []struct{ name, text, want string }{
		{"no user", `new Redis('redis://:hunter2@cache:6379/0');`, `new Redis('redis://:***@cache:6379/0');`},
		{"a user", `"postgres://app:hunter2@db/shop"`, `"postgres://app:***@db/shop"`},
		{"a user with an @", `"smtp://me@example.org:hunter2@mail"`, `"smtp://me@example.org:***@mail"`},
		{"unescaped characters", `"rediss://app:h@n/t'r:2#@cache"`, `"rediss://app:***@cache"`},
		{"only digits", `redis://:123456@cache`, `redis://:***@cache`},
		{"digits and a slash", `redis://:12/3456@cache`, `redis://:***@cache`},
		{"no colon", `redis://hunter2@cache`, `redis://***@cache`},
		{"a list", `['redis://:one@a','redis://:two@b']`, `['redis://:***@a','redis://:***@b']`},
		{"in the query", `'redis://cache?db=1&password=hunter2&family=6'`, `'redis://cache?db=1&password=***&family=6'`},
		{"shortened", `SET redis://:hunt… NX`, `SET redis://:***… NX`},
		{"a variable with a default", "`redis://:${env.PASSWORD||'hunter2'}@cache`", "`redis://:***@cache`"},
		{"a default between spaces", "`redis://:${env.PASSWORD || 'hunter2'}@cache`", "`redis://:***@cache`"},
		{"an option", `new Redis({ password: "hun\"ter2", db: "1" })`, `new Redis({ password: '***', db: "1" })`},
		{"an option's default", `{ password: env.SECRET || 'hunter2' }`, `{ password: env.SECRET || '***' }`},
		{"a variable's default", `env['REDIS_PASSWORD'] ?? 'hunter2'`, `env['REDIS_PASSWORD'] ?? '***'`},
		{"a constant", "const redisPassword = `hunter2`;", `const redisPassword = '***';`},
		{"JSON", `{"password":"hunter2"}`, `{"password":'***'}`},
		{"a shortened option", `{ password: 'hunt…`, `{ password: '***'`},
	} {
		if got := HidePasswords(tt.text); got != tt.want {
			t.Errorf("%s: got %s, want %s", tt.name, got, tt.want)
		}
	}
}

func TestHidePasswordsLeavesOtherText(t *testing.T) {
	for _, text := range []string{
		`new Redis('redis://cache:6379'); // ask ops@example.org`,
		`fetch('http://localhost:3000/users/@me')`,
		"`redis://:${process.env.PASSWORD}@cache`",
		"`redis://${host}:${port}`",
		`ssh://git@example.org/shop.git`,
		`{ password: process.env.PASSWORD, host: 'cache' }`,
		`{ password: '', host: 'cache' }`,
		`throw new Error('Wrong password: ' + name + '.')`,
	} {
		if got := HidePasswords(text); got != text {
			t.Errorf("got %s, want %s", got, text)
		}
	}
}

func TestExcerpt(t *testing.T) {
	lines := []string{"const secret = 'hunter2';", "\tnew Redis('redis://:hunter2@cache'); \r", "login('hunter2');"}
	for line, want := range map[int]string{0: "", 2: "new Redis('redis://:***@cache');", 4: ""} {
		if got := Excerpt(lines, line); got != want {
			t.Errorf("line %d: got %q, want %q", line, got, want)
		}
	}
}
