package trace

import (
	"strconv"
	"strings"
)

// databasePrefix starts the name of a key outside database 0.
const databasePrefix = "[db"

// KeyName returns the name that traces and pictures give to a key of a
// numbered Redis database: "lock" in database 0, and "[db1] lock" in
// database 1.
//
// No two keys share a name. A key of database 0 that is itself spelled like
// such a name gets the prefix "[db0] ".
func KeyName(db int, key string) string {
	if db == 0 {
		if _, _, prefixed := cutDatabase(key); !prefixed {
			return key
		}
	}
	return databasePrefix + strconv.Itoa(db) + "] " + key
}

// SplitKeyName returns the database and the key that [KeyName] made name from.
func SplitKeyName(name string) (db int, key string) {
	db, key, _ = cutDatabase(name)
	return db, key
}

// cutDatabase removes the database prefix from name, and reports whether
// there was one.
func cutDatabase(name string) (db int, key string, found bool) {
	rest, ok := strings.CutPrefix(name, databasePrefix)
	if !ok {
		return 0, name, false
	}
	digits, key, ok := strings.Cut(rest, "] ")
	db, err := strconv.Atoi(digits)
	if !ok || err != nil || db < 0 || strconv.Itoa(db) != digits {
		return 0, name, false
	}
	return db, key, true
}
