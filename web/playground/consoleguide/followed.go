package consoleguide

import (
	"slices"

	"lockstep/sim/redis/resp"
	"lockstep/sim/trace"
)

// defaultKey is the lock's key until the visitor has chosen one.
const defaultKey = "lock"

// FollowedKey returns the key that the hints take for the lock: the lock that a command has used last.
// It reads only typed commands and crashes, and folds no state, so it is cheap enough for a frame.
func FollowedKey(events []*trace.Event) string { return append(lockKeys(events), defaultKey)[0] }

// lockKeys returns the keys in database 0 that have had a SET NX, starting with the one that a command has
// used last. Other keys are the data that a lock protects.
func lockKeys(events []*trace.Event) (keys []string) {
	conns := connections{}
	for _, e := range events {
		for _, cmd := range conns.apply(e) {
			for i, arg := range cmd[1:] {
				isLock := slices.Contains(keys, arg) || (i == 0 && resp.SetsIfAbsent(cmd))
				if isLock && hasKey(e, arg) { // another database changes the name
					keys = slices.DeleteFunc(keys, func(key string) bool { return key == arg })
					keys = append(keys, arg)
				}
			}
		}
	}
	slices.Reverse(keys)
	return keys
}

func hasKey(e *trace.Event, name string) bool {
	return slices.ContainsFunc(e.Keys, func(k trace.Key) bool { return k.Name == name })
}
