package scene

import (
	"slices"

	"lockstep/internal/picture/timechart"
	"lockstep/sim/trace"
	"lockstep/web/draw"
)

// simpleView draws the levels of detail below DetailFull in three rows: the nodes that store
// the lock, the clients (called pods here) that compete for it, and the resource it protects.
// Positions depend only on the run's participants, so nothing moves while a run plays.
type simpleView struct {
	*drawing
	wide  bool
	crowd bool // there are too many pods for cards, so each is drawn as a badge

	shown       []int // indexes of the nodes drawn, from left to right
	nodeAt      []box // by node index
	podAt       []box
	target      box // the resource, including its guard
	resourceAt  []box
	lockKeys    []string
	lanesHeight unit // of the lanes below the resource; 0 for none
}

const (
	simpleNarrow = 360 * px
	simpleWide   = 600 * px
	simpleHeight = 400 * px
	mutexHeight  = 300 * px
	simpleMargin = 3 * px
	lineHeight   = 18 * px
	bannerHeight = 22 * px
	minRowGap    = 30 * px

	maxSimpleNodes = 5
	maxSimplePods  = 12
)

// drawSimple draws the simple view and reports whether it could. A run with too many
// participants to fit needs the full view.
func (d *drawing) drawSimple() bool {
	v := simpleView{drawing: d, wide: d.o.Layout == Stage, lockKeys: d.allLockKeys()}
	fits, chart := v.arrangeRows(), d.o.Timeline
	if chart != nil && chart.Whole { // the lanes take the place of the boxes, and the axis stays
		v.setSize(max(v.height(), chart.MinHeight()))
		v.Label = d.o.Words.Say("scene.title.race")
		v.drawChart(chart, box{W: v.plan.w, H: v.plan.h})
		return true
	}
	if !fits {
		return false
	}
	if !d.o.Hands {
		v.describeSimple()
	}
	v.banner()
	v.replicationLinks()
	for i := range v.podAt {
		v.lanes(i)
	}
	for _, j := range v.shown {
		v.store(j)
	}
	for i := range v.podAt {
		v.pod(i)
	}
	if v.observed() {
		v.observedCaptions()
	} else {
		v.crowdSummary()
		v.protected()
	}
	for i := range v.podAt {
		v.rejections(i)
		v.resourceReply(i)
	}
	v.traffic()
	if v.lanesHeight > 0 {
		chart.DrawThin(v.Picture, draw.At(0, v.plan.h, v.plan.w, v.lanesHeight), v.t)
		v.Height = int((v.plan.h + v.lanesHeight) / px)
	}
	if d.o.Hands {
		v.targets()
	}
	return true
}

func (v *simpleView) mutexes() bool { return v.o.Detail == DetailMutex }

// technical reports whether the level of detail shows Redis commands and TTLs.
func (v *simpleView) technical() bool { return v.o.Detail == DetailKeys || v.o.Detail == DetailTiming }

func (v *simpleView) anyClient(match func(*trace.ClientState) bool) bool {
	for i := range v.st.Clients {
		if match(&v.st.Clients[i]) {
			return true
		}
	}
	return false
}

func (v *simpleView) arrangeRows() bool {
	if v.observed() {
		return v.arrangeObserved()
	}
	for j := range v.st.Nodes {
		if !v.mutexes() && v.anyClient(func(c *trace.ClientState) bool { return v.usesNode(c, j) }) {
			v.shown = append(v.shown, j)
		}
	}
	if v.sharded() {
		v.shown = v.clusterRow()
	}
	if !v.fitsResources() || v.numClients == 0 || v.numClients > maxSimplePods || len(v.shown) > maxSimpleNodes {
		return false
	}
	if v.replicated() && !v.sharded() && len(v.shown) == 3 { // the first primary goes between its replicas
		v.shown[0], v.shown[1] = v.shown[1], v.shown[0]
	}
	v.setSize(v.height())
	v.crowd = v.numClients > 4 || v.numClients > 3 && !v.wide

	top := v.arrangeStores()
	h := v.targetHeight()
	if guarded(&v.st.Resources[0]) {
		h += guardHeight
	}
	if v.o.Timeline != nil {
		boxes := top + v.podHeight() + 2*minRowGap + h + simpleMargin
		if len(v.st.Resources) > 1 {
			boxes += lineHeight + compactHeight - h
		}
		if spare := (v.plan.h - boxes) / px * px; spare >= timechart.MinThinHeight {
			v.lanesHeight = min(spare, v.o.Timeline.ThinHeight()/px*px)
			v.plan.h -= v.lanesHeight
		}
	}
	v.target = v.centred(1, 400*px+20*px*unit(min(v.numClients, 4)*min(v.numClients-1, 2)), 0, 0, v.plan.h-simpleMargin-h, h)[0]
	v.resourceAt = []box{v.target}
	if n := len(v.st.Resources); n > 1 {
		v.resourceAt = v.centred(n, 200*px, 7*px, 40*px, v.plan.h-simpleMargin-lineHeight-compactHeight, compactHeight)
		v.target.Y = v.resourceAt[0].Y
	}
	h = v.podHeight()
	gap := (v.target.Y - top - h) / 2
	if gap < minRowGap {
		return false
	}
	if len(v.shown) == 0 {
		gap = 0
	}
	if v.crowd {
		v.podAt = v.centred(v.numClients, (v.target.W-12*px)/unit(v.numClients), 0, 0, top+gap, h)
	} else {
		v.podAt = v.centred(v.numClients, 200*px, 7*px, 40*px, top+gap, h)
	}
	v.setSize(v.plan.h)
	return true
}

// height returns the height of the picture, including any lanes.
func (v *simpleView) height() unit {
	switch {
	case v.o.Timeline == nil && len(v.shown) == 0:
		return mutexHeight
	case v.mutexes():
		return mutexHeight + 30*px
	}
	return simpleHeight
}

// setSize gives the picture a height, and the width and class of its layout.
func (v *simpleView) setSize(h unit) {
	v.plan.w, v.plan.h, v.Class = simpleNarrow, h, "scene-simple"
	if v.wide {
		v.plan.w, v.Class = simpleWide, "scene-simple scene-wide"
	}
	v.Width, v.Height, v.Small = int(v.plan.w/px), int(h/px), 13*px
}

// arrangeStores places the top row and returns its lower edge.
func (v *simpleView) arrangeStores() unit {
	y := 14 * px
	if len(v.shown) == 0 {
		return y
	}
	if v.sentinelCount() > 0 || v.consensus() || v.sharded() {
		y += bannerHeight
	}
	if v.observed() {
		y += lineHeight // leave space for the names of the keys
	}
	h := storeHeader + unit(len(v.lockKeys))*(v.keyHeight()+4*px)
	w, gap := 200*px, 5*px
	if len(v.shown) == 1 {
		w = 290 * px
	} else if v.countsTokens() || v.observed() || len(v.st.ReplicaPriorities()) > 0 || v.sharded() {
		h += lineHeight
	}
	if v.sharded() {
		gap = 10 * px
	} else if v.replicated() {
		gap = 22 * px
	}
	v.nodeAt = make([]box, v.numNodes)
	if v.wide {
		gap += 8 * px
	}
	for k, b := range v.centred(len(v.shown), w, gap, 40*px, y, h) {
		v.nodeAt[v.shown[k]] = b
	}
	return y + h
}

// centred returns a centred row of n equal boxes.
func (v *simpleView) centred(n int, maxWidth, minGap, maxGap, y, h unit) []box {
	count, inner := unit(n), v.plan.w-2*simpleMargin
	w := min((inner-(count-1)*minGap)/count, maxWidth)
	gap := min((inner-count*w)/max(count-1, 1), maxGap)
	x := (v.plan.w - count*(w+gap) + gap) / 2
	boxes := make([]box, n)
	for i := range boxes {
		boxes[i] = draw.At(x+unit(i)*(w+gap), y, w, h)
	}
	return boxes
}

func (v *simpleView) replicated() bool { return v.showsRole(trace.RolePrimary, trace.RoleReplica) }
func (v *simpleView) consensus() bool  { return v.showsRole(trace.RoleConsensus) }

func (v *simpleView) showsRole(roles ...string) bool {
	return len(v.shown) > 0 && slices.Contains(roles, v.st.Nodes[v.shown[0]].Role)
}

// describeSimple writes the text alternative. Mutexes are not described as nodes.
func (v *simpleView) describeSimple() {
	if !v.mutexes() {
		v.describe()
		return
	}
	v.BeginDescription()
	for i := range v.st.Clients {
		c := &v.st.Clients[i]
		v.Escape(string(c.ID) + ": " + v.translate(v.statusOf(c).title) + ", " + v.translate(mutexState(c)) + ". ")
	}
	v.describeResource(&v.st.Resources[0])
	v.EndDescription()
}
