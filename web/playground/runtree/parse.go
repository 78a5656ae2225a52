package runtree

import (
	"errors"
	"math"
	"slices"
	"strings"
	"unicode/utf8"

	"lockstep/sim/run"
	"lockstep/sim/trace"
)

// Errors of Parse.
var (
	ErrNoRun   = errors.New("tree: this link contains no run")
	ErrDamaged = errors.New("tree: this link is damaged; check that you copied all of it")
	ErrVersion = errors.New("tree: this link was created by another version of Lockstep")
)

// maxFragment bounds a fragment, in bytes.
const maxFragment = maxBranches * (run.MaxLink + 512)

// maxAddresses bounds the addresses of a fragment, and the indexes of their nodes.
const maxAddresses = 100

// unnamed is the address that released links give to a node whose commands had none.
const unnamed = ":6379"

// Parse decodes a URL fragment, without its #. It ignores unknown keys. With ErrNoRun, the view
// is still valid.
//
// A link that was copied from a message may have "&amp;" for "&", or end with its sentence's
// punctuation. Parse accepts both.
func Parse(fragment string) (*Tree, View, error) {
	p := parser{tree: &Tree{}, view: View{Happened: -1, Compared: -1}}
	if len(fragment) > maxFragment {
		return nil, p.view, ErrDamaged
	}

	fragment = strings.ReplaceAll(fragment, "&amp;", "&")
	fragment = strings.TrimRight(fragment, ".,;:!?)")
	for rest := fragment; rest != ""; {
		var pair string
		pair, rest, _ = strings.Cut(rest, "&")
		key, value, _ := strings.Cut(pair, "=")
		if err := p.field(key, value); err != nil {
			return nil, View{Happened: -1, Compared: -1}, err
		}
	}
	n := len(p.tree.state.branches)
	switch {
	case n == 0 && p.tree.state.current == 0 && p.view.Compared < 0:
		return nil, p.view, ErrNoRun
	case p.tree.state.current >= n || p.view.Compared >= n:
		return nil, View{Happened: -1, Compared: -1}, ErrDamaged
	}
	return p.tree, p.view, nil
}

type parser struct {
	tree *Tree
	view View
}

func (p *parser) field(key, value string) (err error) {
	switch key {
	case keyRun:
		return p.run(value)
	case keyDelta:
		return p.delta(value)
	case keyName:
		return p.name(value)
	case keyCurrent:
		p.tree.state.current, err = number(value, maxBranches-1)
	case keyAddress:
		return p.address(value, false)
	case keySentinel:
		if !strings.Contains(value, ".") { // an earlier release did not ask which sentinel
			value = "0." + value
		}
		return p.address(value, true)
	case keyCompared:
		p.view.Compared, err = number(value, maxBranches-1)
	case keyAt:
		p.view.At, err = instant(value)
	case keyHappened:
		p.view.Happened, err = number(value, run.MaxNth)
	case keyWindow:
		p.view.Window, err = window(value)
	case keyTab:
		if slices.Contains(Tabs[:], value) {
			p.view.Tab = value
		}
	}
	return err
}

// run parses [P.]LINK: a whole run and its optional parent.
func (p *parser) run(value string) error {
	parent := -1
	if from, link, ok := strings.Cut(value, "."); ok {
		var err error
		if parent, err = p.parent(from); err != nil {
			return err
		}
		value = link
	}
	r, err := parseRun(value)
	if err != nil {
		return err
	}
	return p.add(Branch{Run: r, Link: value, Parent: parent})
}

// delta parses P.K.LINK: the first K actions of branch P, followed by those of LINK.
func (p *parser) delta(value string) error {
	from, rest, _ := strings.Cut(value, ".")
	keep, link, _ := strings.Cut(rest, ".")
	parent, err := p.parent(from)
	if err != nil {
		return err
	}
	kept, err := number(keep, run.MaxActions)
	if err != nil {
		return err
	}
	added, err := parseRun(link)
	if err != nil {
		return err
	}
	r, ok := graft(p.tree.state.branches[parent].Run, kept, added.Actions)
	if !ok {
		return ErrDamaged
	}
	fullLink := r.Link()
	if r, err = parseRun(fullLink); err != nil { // makes a deep copy, and checks the link's length
		return err
	}
	return p.add(Branch{Run: r, Link: fullLink, Parent: parent})
}

// add appends a branch, which must be a new run of the same scenario.
func (p *parser) add(b Branch) error {
	all := p.tree.state.branches
	otherScenario := len(all) > 0 && b.Run.Scenario != all[0].Run.Scenario
	duplicate := p.tree.IndexOf(b.Link) >= 0
	if !validScenarioName(b.Run.Scenario) || len(all) == maxBranches || otherScenario || duplicate {
		return ErrDamaged
	}
	b.updateDelta(all)
	p.tree.state.branches = append(all, b)
	return nil
}

// validScenarioName applies the rule of package scenario: a letter or digit, then up to 63
// letters, digits or .+-_ characters. Such a name is safe in a URL path.
func validScenarioName(name string) bool {
	for i, r := range name {
		switch {
		case 'A' <= r && r <= 'Z', 'a' <= r && r <= 'z', '0' <= r && r <= '9':
		case i > 0 && strings.ContainsRune(".+-_", r):
		default:
			return false
		}
	}
	return name != "" && len(name) <= 64
}

func (p *parser) name(value string) error {
	index, text, _ := strings.Cut(value, ".")
	i, err := p.parent(index)
	if err != nil {
		return err
	}
	name, ok := run.DecodeBase64(text)
	if !ok || !utf8.Valid(name) || cleanName(string(name)) != string(name) {
		return ErrDamaged
	}
	p.tree.state.branches[i].Name = string(name)
	return nil
}

// address parses I.ADDRESS.
func (p *parser) address(value string, isSentinel bool) error {
	index, text, _ := strings.Cut(value, ".")
	node, err := number(index, maxAddresses-1)
	if err != nil {
		return err
	}

	name, ok := run.DecodeBase64(text)
	if !ok || len(p.tree.state.addresses) == maxAddresses {
		return ErrDamaged
	}
	if isNamed := len(name) > 0 && string(name) != unnamed; isNamed {
		p.tree.state.setAddress(Address{Name: string(name), Node: node, Sentinel: isSentinel})
	}
	return nil
}

// window parses FROM.SCALE[.u].
func window(value string) (w Window, err error) {
	from, rest, _ := strings.Cut(value, ".")
	scale, folds, _ := strings.Cut(rest, ".")
	if w.From, err = instant(from); err != nil {
		return Window{}, err
	}
	n, err := number(scale, int(run.TimeLimit))
	if err != nil || n == 0 || (folds != "" && folds != unfoldedFlag) {
		return Window{}, ErrDamaged
	}
	w.Scale, w.Unfolded = trace.Duration(n), folds == unfoldedFlag
	return w, nil
}

// parent parses the index of an existing branch.
func (p *parser) parent(s string) (int, error) { return number(s, len(p.tree.state.branches)-1) }

func parseRun(link string) (*run.Run, error) {
	r, err := run.Parse(link)
	switch {
	case errors.Is(err, run.ErrVersion):
		return nil, ErrVersion
	case err != nil:
		return nil, ErrDamaged
	}
	return r, nil
}

func instant(s string) (trace.Time, error) {
	n, err := number(s, int(run.TimeLimit))
	return trace.Time(n), err
}

// number parses an integer from 0 to limit. With a limit of -1 it always fails.
func number(s string, limit int) (int, error) {
	n, ok := trace.ParseWhole(s, math.MaxInt)
	if !ok || int(n) > limit {
		return 0, ErrDamaged
	}
	return int(n), nil
}
