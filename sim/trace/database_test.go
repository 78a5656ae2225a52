package trace

import "testing"

func TestKeyNameIsReversible(t *testing.T) {
	for _, c := range []struct {
		db        int
		key, name string
	}{
		{0, "lock", "lock"},
		{0, "", ""},
		{0, "[db] lock", "[db] lock"},
		{0, "[db01] lock", "[db01] lock"},
		{1, "lock", "[db1] lock"},
		{15, "", "[db15] "},
		{0, "[db1] lock", "[db0] [db1] lock"},
		{2, "[db1] lock", "[db2] [db1] lock"},
	} {
		if got := KeyName(c.db, c.key); got != c.name {
			t.Errorf("KeyName(%d, %q) = %q, want %q", c.db, c.key, got, c.name)
		}
		if db, key := SplitKeyName(c.name); db != c.db || key != c.key {
			t.Errorf("SplitKeyName(%q) = %d, %q, want %d, %q", c.name, db, key, c.db, c.key)
		}
	}
}
