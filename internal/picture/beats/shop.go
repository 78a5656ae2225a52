package beats

import (
	"maps"
	"slices"

	"lockstep/internal/playground/shop"
	"lockstep/sim/trace"
)

// A shopStory tells only what a fault leads to. Of a routine order, it just names the holder.
type shopStory struct {
	troubled bool  // a fault has yet to have its result
	damage   *Beat // stays until the next fault or repair
}

// tellsInShop reports whether a shop tells a beat in full.
func (s *story) tellsInShop(kind Kind, who string, result Sentence) bool {
	switch {
	case kind == Fault, kind == Healed && !s.shop.troubled:
		*s.shop = shopStory{troubled: true}
		clear(s.told)
	case kind == Damage, kind == Rejected:
		s.shop.troubled = false
	case kind == Overlap, kind == Promoted:
		*s.shop = shopStory{troubled: true}
	case kind == Expired:
		n := len(s.beats) // a new primary first drops the keys that expired while it was a replica
		leftover := result.key == "expires.key" && n > 0 && s.beats[n-1].Kind == Promoted
		return s.shop.damage == nil && !leftover
	case kind == Acquired:
		news := s.shop.troubled && s.isNews(kind, who, result.key)
		s.shop.troubled = slices.ContainsFunc(s.st.Clients, func(c trace.ClientState) bool { return c.Paused || c.Stalled })
		if !news {
			s.nameHolder(who)
		}
		return news
	case kind == Released, kind == GaveUp, result.key == "refuses", result.key == "nodes-refuse":
		return false
	case kind == Refused: // such as by a node that went down while the shop was quiet
		return s.shop.damage == nil && s.isNews(kind, who, result.key)
	case kind.Routine():
		if kind == Wrote && s.shop.troubled { // if the shop stalls after this sale, it says why
			maps.DeleteFunc(s.told, func(t topic, _ bool) bool { return t.kind == Refused })
		}
		return s.shop.troubled && s.isNews(kind, who, result.key)
	}
	return true
}

// nameHolder adds the beat of a routine order.
func (s *story) nameHolder(who string) {
	b := Beat{Kind: Acquired, Who: who, Result: s.about(who, say("shop.holds"))}
	if s.shop.damage != nil {
		b = *s.shop.damage
	}
	b.Quick, b.Opens, b.Event = true, s.index, s.index
	s.beats = append(s.beats, b)
}

// closeShop tells the final sum.
func (s *story) closeShop() {
	stock, ending, sum := shop.StockOf(s.st), "shop.closes", "shop.sum"
	if stock.Left == 0 {
		ending = "shop.sold-out"
	}
	if stock.Damaged() {
		sum += ".wrong"
	}
	s.tell(Closed, "", lead{s.about("", say(ending)), s.index}, say(sum, stock.Args()...))
}
