// Package runjson reads and writes actions as JSON, the form used on the command line
// and in scenario files. docs/scenarios.md describes it. Numbers and booleans may be
// quoted, because YAML passes them as strings.
//
// The package checks only an action's form. The world decides whether its target exists.
package runjson

import (
	"encoding/json/jsontext"
	"errors"
	"fmt"
	"slices"
	"strings"

	"lockstep/sim/run"
)

// Action decodes one action. Errors describe the mistake and how to fix it.
func Action(b []byte) (run.Action, error) {
	var a run.Action
	members, err := parse(b)
	if err != nil {
		return a, err
	}
	var verbs []string
	timed := false
	for _, m := range members {
		switch m.name {
		case "at":
			timed = true
			err = readField("at", m.value, run.FieldAt, &a)
		case "after":
			err = readField("after", m.value, run.FieldAfter, &a)
		case "when":
			a.When, err = readTrigger(m.value)
		default:
			v, ok := run.VerbNamed(m.name)
			if !ok {
				return a, fmt.Errorf("unknown key %q; %s", m.name, suggest(m.name, append([]string{"at", "when", "after"}, verbNames()...)))
			}
			verbs = append(verbs, m.name)
			err = readVerbArgs(v, m.value, &a)
		}
		if err != nil {
			return a, err
		}
	}
	switch {
	case len(verbs) != 1:
		return a, fmt.Errorf("found %d verbs; expected exactly one of %s", len(verbs), strings.Join(verbNames(), ", "))
	case timed && a.When != nil:
		return a, run.ErrTwoTimes
	case !timed && a.When == nil:
		return a, errors.New(`"at" is missing: give a time, such as "at": "1.2s", or an event, such as "when": {"kind": "hold", "who": "B"}`)
	}
	return a, a.Check()
}

func readTrigger(b jsontext.Value) (*run.Trigger, error) {
	t := &run.Trigger{Nth: 1}
	members, err := readObject("when", b, `{"kind": "hold", "who": "B"}`)
	if err != nil {
		return nil, err
	}
	for _, m := range members {
		f := findField(run.TriggerFields, m.name)
		if f == nil {
			return nil, unknownKey("when", m.name, fieldNames(run.TriggerFields))
		}
		if err := readField("when."+m.name, m.value, f, t); err != nil {
			return nil, err
		}
		if names, ok := triggerEnums[m.name]; ok {
			if word := *f.At(t).(*string); !slices.Contains(names, word) {
				return nil, valueError("when."+m.name, m.value, f.Like, fmt.Errorf("unknown %s; %s", m.name, suggest(word, names)))
			}
		}
	}
	if t.Kind == 0 {
		return nil, errors.New(`"when" needs "kind", such as "kind": "hold"`)
	}
	return t, nil
}

// readVerbArgs decodes the target and fields of verb v into a.
func readVerbArgs(v run.Verb, b jsontext.Value, a *run.Action) error {
	form := v.Form()
	a.Verb = v
	if v == run.Heal && b[0] != '{' {
		if isAll(b) {
			a.Heal = run.HealAll
			return nil
		}
		names := fieldNames(form.AnyOf)
		return valueError(form.Name, b, "", notAllError(b, "one or more of "+strings.Join(names, ", ")+`, such as {"cut": "all"}`, names...))
	}
	members, err := readObject(form.Name, b, example(form))
	if err != nil {
		return err
	}
	targets := 0
	for _, m := range members {
		path := form.Name + "." + m.name
		if i := slices.Index(targetNames(form), m.name); i >= 0 {
			targets++
			a.Of = form.Of[i]
			if a.Target, err = readString(m.value); err != nil {
				return valueError(path, m.value, exampleTargets[a.Of], err)
			}
		} else if f := findField(form.Fields(), m.name); f == nil {
			return unknownKey(form.Name, m.name, append(targetNames(form), fieldNames(form.Fields())...))
		} else if err := readField(path, m.value, f, a); err != nil {
			return err
		}
	}
	if targets > 1 {
		return fmt.Errorf("%q needs exactly one of %s", form.Name, quoteAll(targetNames(form)))
	}
	for _, f := range form.Required {
		if !slices.ContainsFunc(members, func(m member) bool { return m.name == f.Name }) {
			return fmt.Errorf("%q needs %q, such as %q: %s", form.Name, f.Name, f.Name, f.Like)
		}
	}
	return nil
}
