package motion

import (
	"cmp"
	"slices"
	"strconv"

	"lockstep/internal/picture/labels"
	"lockstep/internal/playground/shop"
	"lockstep/sim/trace"
	"lockstep/web/draw"
)

func (f *Frame) resources() {
	if table := f.st.Table(); table != nil {
		f.table(table)
	}
	for i := range f.st.Resources {
		r := &f.st.Resources[i]
		f.resource(r)
		if f.gated {
			f.gate(r)
		}
	}
	if len(f.st.Resources) > 1 {
		class, summary := "strong mid", f.read.Throughput()
		if summary.Key == "" && f.read.Violated(trace.RuleCircularWait) {
			class, summary = "toned harm strong mid", labels.Say("scene.circular-wait.long")
		}
		f.part("summary", "", "")
		f.say(class, f.width/2, f.boxes[f.st.Resources[len(f.st.Resources)-1].ID].bottom()+15, f.width-4, summary)
		f.End()
	}
}

func resourceIcon(kind string) string {
	switch kind {
	case "ledger":
		return labels.IconDatabase
	case "provider":
		return labels.IconCard
	case trace.ResourceCron:
		return labels.IconClock
	case "stock":
		return labels.IconStock
	}
	return labels.IconFile
}

// resource draws a resource's value and its writers. Red appears only with damage.
func (f *Frame) resource(r *trace.ResourceState) {
	if shop.In(f.st) {
		f.stock(r)
		return
	}
	b, o := f.boxes[r.ID], labels.OutcomeOf(f.st, r)
	class, headline, tone := "protected", "strong", "edge"
	if o.Damaged || f.read.Violated(trace.RuleOverCapacity) {
		class, headline, tone = "protected damaged", "toned harm strong", "harm"
	}
	f.part("resource", r.ID, class)
	defer f.End()
	f.rect("card", b, corner)
	writes := slices.DeleteFunc(o.Receipts, func(x labels.Receipt) bool { return x.Result == labels.WriteBlocked })
	if n := len(writes); n > 0 && o.Damaged {
		f.ripple(tone, b, f.ageOf(writes[n-1].Event))
	} else if n > 0 {
		f.ripple(f.who(writes[n-1].Event.Who).Class, b, f.ageOf(writes[n-1].Event))
	}
	name := f.name(r.ID, labels.Literal(r.ID))
	if len(f.st.Resources) > 1 {
		if r.Kind == "stock" && r.Version > 0 && !o.Damaged {
			o.Headline = labels.Say("scene.sold-count", "n", strconv.FormatInt(r.Version, 10))
		}
		f.say("muted mid", b.midX(), b.y+17, b.w-6, name)
		f.say(headline+" mid", b.midX(), b.y+36, b.w-4, o.Headline)
		return
	}
	noteClass, room := "muted", b.w-50-f.writers(writes, b)
	switch warning := f.read.Warning(r, &o); {
	case warning.Key != "":
		name, noteClass = warning, "toned harm"
	case f.st.CapacityOf(r.ID) > 0:
		name = f.read.Load(r)
	case r.Kind == "provider": // its owner decides which guards it can have
		name = labels.Say("scene.location.provider")
	}
	if f.fits("strong headline", room, o.Headline) {
		headline += " headline"
	}
	f.icon(tone, resourceIcon(r.Kind), b.x+23, b.midY(), 1.25)
	f.say(noteClass, b.x+44, b.y+16, room, name)
	f.say(headline, b.x+44, b.y+36, room, o.Headline)
}

// writers draws the latest writes at the right of a resource, and returns the width that they take.
func (f *Frame) writers(writes []labels.Receipt, b box) float64 {
	const width = 96
	most := min(max(len(writes), 2), 3)
	step := width / float64(most)
	writes = writes[max(len(writes)-most, 0):]
	for i, x := range writes {
		who, a := f.who(x.Event.Who), f.ageOf(x.Event)
		f.place("receipt "+string(x.Result)+" "+who.Class, point{b.right() - 7 - step/2 - step*float64(most-1-i), b.midY()}, mix(1.4, 1, a.grown(300)), 0, a.over(150))
		f.rect("slip", box{2 - step/2, -15, step - 4, 30}, 8)
		f.badge(who, 16-step/2, 0, draw.Small)
		switch {
		case x.Result == labels.WriteOverwritten:
			f.stroke("tie harm", straight(point{-step / 2, 12}, point{step / 2, -12}).upTo(f.ageOf(writes[len(writes)-1].Event).grown(600)), 1)
		case most > 2: // no room for a mark
		case x.Result == labels.WriteExcess, i > 0 && writes[i-1].Result == labels.WriteOverwritten:
			f.icon("harm", labels.IconAlert, 12, 0, 1.1)
		default:
			f.icon("", labels.IconCheck, 12, 0, 1.1)
		}
		f.close()
	}
	return float64(min(len(writes), 1)) * (width + 2)
}

// table draws the database behind a cache, with the row that was last requested.
func (f *Frame) table(t *trace.TableState) {
	b := f.boxes[t.ID]
	f.part("resource", t.ID, "protected")
	defer f.End()
	f.rect("card", b, corner)
	if t.Down {
		f.card("card crashed", b, 1)
		f.sign("amber", labels.IconBolt, point{b.x + 5, b.y - 4}, 12)
	}
	f.icon("edge", labels.IconDatabase, b.x+23, b.midY(), 1.25)
	f.say("muted", b.x+44, b.y+16, b.w-50, f.name(t.ID, labels.Say("scene.traffic.table", "name", t.ID)))
	if e, a := f.latest(func(e *trace.Event) bool { return e.Kind == trace.Result }); e != nil {
		f.ripple(f.who(e.Who).Class, b, a)
	}
	if len(t.Rows) == 0 {
		return
	}
	row := &t.Rows[0]
	if n := len(f.st.Requests); n > 0 {
		row = cmp.Or(t.Row(f.st.Requests[n-1].Request.Key), row)
	}
	f.say("strong headline", b.x+44, b.y+36, b.w-50, labels.Say("motion.row", "key", row.Key, "value", f.amount(row.Value)))
}
