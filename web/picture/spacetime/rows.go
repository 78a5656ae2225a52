package spacetime

import (
	"slices"
	"strconv"
	"strings"

	"lockstep/sim/trace"
	"lockstep/web/picture/draw"
)

// Short names, since lengths occur everywhere.
type unit = draw.Unit

const px = draw.Px

type rowKind uint8

const (
	clientRow rowKind = iota
	nodeRow
	resourceRow
)

// row is one process's lifeline.
type row struct {
	kind  rowKind
	name  string
	index int // index among the processes of the same kind
	y     unit
}

// rowSize holds the dimensions of a row, which shrink as rows are added.
type rowSize struct {
	step   unit // distance from one row to the next
	belief unit // height of a belief's bar
	key    unit // height of a key's bar
}

var (
	roomy   = rowSize{23 * px, 14 * px, 8 * px}
	medium  = rowSize{20 * px, 13 * px, 8 * px}
	compact = rowSize{16 * px, 10 * px, 6 * px}
)

const (
	mediumRows    = 8  // minimum number of rows for the medium size
	compactRows   = 18 // minimum number of rows for the compact size
	axisHeight    = 26 * px
	groupGap      = 5 * px // space between groups of rows
	underRows     = 4 * px
	nameMargins   = 18 * px // margins of a row's name
	badgeRoom     = 22 * px // space for a client's badge
	nameSize      = 1150
	underResource = 13 * px // space for the labels of a resource
)

// layOutRows gives each process a row. Half of the clients go above the nodes and half below,
// so that messages cross few rows. Resources come last.
func (s *Story) layOutRows(e *trace.Event) {
	s.byName = make(map[string]int)
	above := (len(e.Clients) + 1) / 2
	client := func(i int) { s.addRow(clientRow, string(e.Clients[i].ID), i) }
	for i := range above {
		client(i)
	}
	for i := range e.Nodes {
		s.addRow(nodeRow, string(e.Nodes[i].ID), i)
	}
	for i := above; i < len(e.Clients); i++ {
		client(i)
	}
	for i := range e.Resources {
		s.addRow(resourceRow, e.Resources[i].ID, i)
	}
	for i := range e.Tables {
		s.addRow(resourceRow, e.Tables[i].ID, len(e.Resources)+i)
	}
	for i := range e.Clients {
		s.addLockKey(e.Clients[i].Key)
	}
	s.positionRows()
}

// positionRows chooses a row size for the number of rows, and stacks them below the axis.
func (s *Story) positionRows() {
	switch n := len(s.rows); {
	case n >= compactRows:
		s.rowSize = compact
	case n >= mediumRows:
		s.rowSize = medium
	default:
		s.rowSize = roomy
	}

	y := axisHeight + s.rowSize.step/2 + 2*px
	for i := range s.rows {
		r := &s.rows[i]
		if i > 0 {
			y += s.rowSize.step
			if s.rows[i-1].kind != r.kind {
				y += groupGap
			}
		}
		r.y = y
		if r.kind == resourceRow {
			y += underResource
		}
	}
	s.bottom = y + s.rowSize.step/2 + underRows
}

func (s *Story) addRow(kind rowKind, name string, index int) {
	if kind == clientRow {
		s.clients = append(s.clients, len(s.rows))
	}
	w := nameMargins + draw.TextWidth(name, nameSize, false)
	if kind == clientRow {
		w += badgeRoom
	}
	s.longestName = max(s.longestName, w)
	s.byName[name] = len(s.rows)
	s.rows = append(s.rows, row{kind: kind, name: name, index: index})
}

// addLockKey gives a lock key its own lane on every node.
func (s *Story) addLockKey(name string) {
	if slices.Contains(s.keys, name) {
		return
	}
	lane := "key"
	if n := len(s.keys); n > 0 { // one event can set two keys
		lane += strconv.Itoa(n)
	}
	s.keys, s.lanes = append(s.keys, name), append(s.lanes, lane)
}

// rowOf returns the row of a process, or of one of its activities, such as A.watchdog.
func (s *Story) rowOf(name string) (int, bool) {
	if i, ok := s.byName[name]; ok {
		return i, true
	}
	name, _, _ = strings.Cut(name, ".")
	i, ok := s.byName[name]
	return i, ok
}

// clientOf returns the index of a client, or -1.
func (s *Story) clientOf(name string) int {
	if i, ok := s.rowOf(name); ok && s.rows[i].kind == clientRow {
		return s.rows[i].index
	}
	return -1
}
