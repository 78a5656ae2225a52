package runtree

import (
	"strconv"

	"lockstep/sim/run"
)

// A URL fragment is a list of keys and values:
//
//	r=[P.]LINK  a branch with the run LINK and the optional parent P
//	a=P.K.LINK  a child of branch P, with P's first K actions followed by those of LINK
//	n=I.NAME    the name of branch I, in base64
//	p=I         the current branch, unless it is the first
//	b=I.ADDRESS an address of Redis node I in the console, in base64
//	s=I.ADDRESS the same for sentinel I; s=ADDRESS means the first
//	c=I         the branch to compare with
//	t=N         the time, in simulated microseconds
//	h=N         the number of applied events
//	w=N.M[.u]   the space-time diagram: the time at its left edge and the time per 100 px,
//	            in simulated microseconds; u if idle periods are not compressed
//	v=TAB       the tab of a narrow page
//
// Branches are numbered from 0 in order of appearance. A link to a single run needs only
// r and t.
const (
	keyRun      = "r"
	keyDelta    = "a"
	keyName     = "n"
	keyCurrent  = "p"
	keyAddress  = "b"
	keySentinel = "s"
	keyCompared = "c"
	keyAt       = "t"
	keyHappened = "h"
	keyWindow   = "w"
	keyTab      = "v"

	unfoldedFlag = "u"
)

// Fragment encodes the tree and a view as a URL fragment. It uses only letters, digits and
// -_.=&, which need no escaping.
func (t *Tree) Fragment(v View) string {
	b := t.state.append(nil)
	if v.Compared >= 0 {
		b = appendNumber(b, keyCompared, v.Compared)
	}
	b = appendNumber(b, keyAt, int(max(v.At, 0)))
	if v.Happened >= 0 {
		b = appendNumber(b, keyHappened, v.Happened)
	}
	if w := v.Window; w.Scale > 0 {
		b = appendNumber(b, keyWindow, int(max(w.From, 0)))
		b = strconv.AppendInt(append(b, '.'), int64(w.Scale), 10)
		if w.Unfolded {
			b = append(b, "."+unfoldedFlag...)
		}
	}
	for _, tab := range Tabs {
		if v.Tab == tab {
			b = append(appendKey(b, keyTab), tab...)
		}
	}
	return string(b)
}

// append encodes the branches, their names, the current branch and the nodes' addresses.
func (s *snapshot) append(b []byte) []byte {
	for i := range s.branches {
		branch := &s.branches[i]
		key, value := keyRun, branch.Link
		if branch.delta != "" {
			key, value = keyDelta, branch.delta
		}
		b = appendKey(b, key)
		if branch.Parent >= 0 {
			b = append(strconv.AppendInt(b, int64(branch.Parent), 10), '.')
		}
		b = append(b, value...)
	}
	for i, branch := range s.branches {
		if branch.Name != "" {
			b = appendNumber(b, keyName, i)
			b = run.AppendBase64(append(b, '.'), []byte(branch.Name))
		}
	}
	if s.current > 0 {
		b = appendNumber(b, keyCurrent, s.current)
	}
	for _, a := range s.addresses {
		key := keyAddress
		if a.Sentinel {
			key = keySentinel
		}
		b = append(appendNumber(b, key, a.Node), '.')
		b = run.AppendBase64(b, []byte(a.Name))
	}
	return b
}

func appendKey(b []byte, key string) []byte {
	if len(b) > 0 {
		b = append(b, '&')
	}
	return append(append(b, key...), '=')
}

func appendNumber(b []byte, key string, n int) []byte {
	return strconv.AppendInt(appendKey(b, key), int64(n), 10)
}
