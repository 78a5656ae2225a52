package scenario

import (
	"errors"
	"strconv"
	"strings"

	"lockstep/sim/lock"
	"lockstep/sim/profile"
	"lockstep/sim/strictyaml"
	"lockstep/sim/trace"
)

// parseProfileID validates the id of a library profile.
func parseProfileID(id string) (string, error) {
	_, err := findProfile(id)
	return id, err
}

// findProfile is like [profile.Find], with a translatable error.
func findProfile(id string) (profile.Profile, error) {
	p, err := profile.Find(id)
	if err == nil {
		return p, nil
	}
	var ids []string
	for _, p := range profile.All() {
		ids = append(ids, p.ID)
	}
	return p, problem("word", err.Error(), "names", strings.Join(ids, ", "))
}

// applyProfile merges a lock's options over the profile that they name, if any. It also
// returns the lock kind that the profiled library claims to implement.
func applyProfile(v strictyaml.Value) (merged strictyaml.Value, claims string, err error) {
	id, ok := v.Get("profile")
	if !ok {
		return v, "", nil
	}
	var p profile.Profile
	if err := strictyaml.Into(&p, findProfile)(id); err != nil {
		return v, "", err
	}
	return p.Lock.Merge(v), p.Claims, nil
}

// optionsForm holds the readers of the lock options, and the values that they write. A scenario's
// clients share one, because it costs more to build than to fill in.
type optionsForm struct {
	fields  map[string]strictyaml.Reader
	reader  optionsReader
	options lock.Options
}

// read parses the options in v into t and o. The required keys must be present.
func (f *optionsForm) read(t *optionsReader, v strictyaml.Value, o *lock.Options, required ...string) error {
	if f.fields == nil {
		f.fields = f.reader.fields(&f.options)
	}
	f.reader, f.options = *t, *o
	if err := v.Fields(f.fields, required...); err != nil {
		return err
	}
	*t, *o = f.reader, f.options
	return t.readRelativeDurations(o)
}

// readRelativeDurations parses the options that may be relative to the TTL, once the TTL is
// known.
func (t *optionsReader) readRelativeDurations(o *lock.Options) error {
	for _, row := range []struct {
		name      string
		v         strictyaml.Value
		to        *trace.Duration
		lower     trace.Duration
		allowNone bool
	}{
		{"node_timeout", t.nodeTimeout, &o.NodeTimeout, trace.Microsecond, false},
		{"watchdog", t.watchdog, &o.Watchdog, trace.Millisecond, true},
		{"deadline", t.deadline, &o.Deadline, trace.Millisecond, true},
	} {
		if row.v.IsZero() {
			continue
		}
		read := ttlRelative(o.TTL, row.lower)
		if row.allowNone {
			read = orKeyword("none", 0, read)
		}
		text, err := row.v.Text()
		if err != nil {
			return err
		}
		if *row.to, err = read(text); err != nil {
			return t.ttlConflict(row.name, row.v, withQuotedValue(text, err))
		}
	}
	return nil
}

// ttlConflict returns the error for an option that conflicts with the TTL. The user cannot
// edit a profile, so if the option comes from one, the error points at the scenario's TTL
// instead.
func (t *optionsReader) ttlConflict(name string, v strictyaml.Value, cause *strictyaml.Wrong) error {
	_, isExplicit := t.explicit.Get(name)
	ttl, hasTTL := t.explicit.Get("ttl")
	if isExplicit || !hasTTL {
		return v.Refuse(cause)
	}
	located := *cause
	located.Text = "the profile's " + name + " conflicts with this value: " + located.Text
	return ttl.Refuse(&located)
}

// withQuotedValue prefixes an error's message with the offending text.
func withQuotedValue(text string, err error) *strictyaml.Wrong {
	w := strictyaml.Wrong{Text: err.Error()}
	var typed *strictyaml.Wrong
	if errors.As(err, &typed) {
		w = *typed
	}
	w.Text = strconv.Quote(text) + ": " + w.Text
	return &w
}

// ttlRelative returns a parser for a duration that may be relative to the TTL: ttl, ttl/3,
// ttl*4/5 or ttl-500ms.
func ttlRelative(ttl, lower trace.Duration) func(string) (trace.Duration, error) {
	return func(text string) (trace.Duration, error) {
		rest, relative := strings.CutPrefix(text, "ttl")
		if !relative {
			return durationIn(lower, trace.MaxSpan)(text)
		}
		d, rest := ttl, strings.TrimSpace(rest)
		if offset, ok := strings.CutPrefix(rest, "-"); ok {
			off, err := trace.ParseDuration(offset)
			if err != nil {
				return 0, problem("duration", err.Error())
			}
			d -= off
		} else if rest != "" {
			numerator, denominator, err := parseFraction(rest)
			if err != nil {
				return 0, err
			}
			d = d * trace.Duration(numerator) / trace.Duration(denominator) // 1000 * MaxSpan does not overflow
		}
		if d < lower {
			return 0, problem("of-ttl", "with a TTL of "+ttl.String()+" this is "+d.String()+", but the minimum is "+lower.String(),
				"ttl", ttl.String(), "is", d.String(), "least", lower.String())
		}
		return d, nil
	}
}

// parseFraction parses the suffix of a relative duration: /3 or *4/5.
func parseFraction(text string) (numerator, denominator int, err error) {
	before, divisor, divided := strings.Cut(text, "/")
	factor, multiplied := strings.CutPrefix(before, "*")
	factor, divisor = strings.TrimSpace(factor), strings.TrimSpace(divisor)
	if !divided || !multiplied && before != "" {
		return 0, 0, problem("part", "expected a duration relative to the TTL, such as ttl, ttl/3, ttl*4/5 or ttl-500ms")
	}
	numerator = 1
	denominator, err = intIn(1, 1000)(divisor)
	if err == nil && multiplied {
		numerator, err = intIn(1, denominator)(factor)
	}
	if err != nil {
		return 0, 0, problem("part", "expected a fraction of the TTL, such as ttl/3 or ttl*4/5")
	}
	return numerator, denominator, nil
}

// orKeyword extends a parser to accept one keyword, which stands for value.
func orKeyword[T any](name string, value T, read func(string) (T, error)) func(string) (T, error) {
	return func(text string) (T, error) {
		if text == name {
			return value, nil
		}
		x, err := read(text)
		var w *strictyaml.Wrong
		if errors.As(err, &w) {
			extended := *w
			extended.Or = name
			err = &extended
		}
		return x, err
	}
}
