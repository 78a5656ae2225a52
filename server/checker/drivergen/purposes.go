package drivergen

import (
	"slices"
	"strings"

	"lockstep/server/javascript/outline"
	"lockstep/server/javascript/vocabulary"
)

// certainty says how well the code shows that a function is a part of the lock. A trial cannot show it:
// redisExpire(key) renews any lock whose key the driver passes to it, although no real caller may do so.
type certainty int

const (
	certain certainty = iota
	plausible
	unrelated
)

var wholeKeyName = lastWord(`key`)

// belongsToLock reports whether the function of a call finds the lock's key by itself, or is named after
// the lock.
func (c *candidate) belongsToLock(call heldCall) bool {
	_, args, _ := strings.Cut(call.code, "(")
	addsOnlyNamespace := wholeKeyName.Matches(c.keyParam) && !vocabulary.Locking.Matches(c.key) // as in app:KEY
	passesKey := c.hasKey && strings.Contains(args, c.given[c.keyParam]) && (c.key == c.keyText() || addsOnlyNamespace)
	if !passesKey && !c.passesFullKey(call) {
		return true
	}

	names := []string{call.function.Name, c.group.Path, c.group.Class}
	for _, v := range call.function.Params {
		names = append(names, v.Name)
	}
	return !namesStorage(call.function.Name) && slices.ContainsFunc(names, vocabulary.Locking.Matches)
}

// renewalCertainty judges a call that changed the lock's TTL in a trial.
func (c *candidate) renewalCertainty(call heldCall, t *trial) certainty {
	f := call.function
	named := vocabulary.Renew.Matches(f.Name) && !namesStorage(f.Name)
	isToken := func(v *outline.Value) bool { return c.roleOf(v) == tokenRole && !valueName.Matches(v.Name) }
	takesToken := c.passesToken(call.code) && slices.ContainsFunc(f.Params, isToken)
	storesValue := t.overwritten && (t.rewritten || c.passesToken(call.code))

	switch {
	case c.belongsToLock(call), named && takesToken, (named || takesToken) && !storesValue:
		return certain
	case named, takesToken, !storesValue:
		return plausible
	}
	return unrelated
}

// guessesRelease reports whether the release function may be a general helper, such as redisDel(key).
// A function such as done(key), which is the lock's only way to delete its key, is no guess.
func (g *generator) guessesRelease(c *candidate) bool {
	f := c.release.function
	if f == nil || g.isNamedRelease(c, f) || c.presented || c.belongsToLock(c.release) {
		return false
	}
	return slices.ContainsFunc(vocabulary.Words(f.Name), vocabulary.Storage.Matches)
}

// guessedPurposes returns [Result.Purposes]. final is the guess of the candidate's finished driver.
func (g *generator) guessedPurposes(c *candidate, final guess) (readings []Reading) {
	add := func(question Text, omit func(*guess)) {
		without := final
		omit(&without)
		readings = append(readings, Reading{Question: question, Program: g.programsOf(c.target)(without)})
	}

	if r := c.renewal; r.certainty != certain {
		add(text("question.renewal", "call", r.code), func(next *guess) { next.renewal = renewal{} })
	}
	if stop := c.renewal.stop; stop.function != nil && !vocabulary.Renew.Matches(stop.function.Name) {
		add(text("question.stop", "call", stop.code), func(next *guess) { next.renewal.stop = heldCall{} })
	}
	if g.guessesRelease(c) {
		add(text("question.release", "function", c.release.function.Name), func(next *guess) { next.release = heldCall{} })
	}
	return readings
}
