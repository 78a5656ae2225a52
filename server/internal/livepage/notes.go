package livepage

import (
	"net"
	"slices"

	"lockstep/web/phrase"
)

// notes holds the speaker notes for one step of a demo.
type notes struct {
	Text     string   // what to point at
	Remedy   string   // how to try the demo's remedy
	Commands []string // for that, in a shell
}

// remedies lists the Redis settings that change a demo's outcome.
var remedies = map[Kind]struct{ nodes, settings []string }{
	Failover:     {[]string{"n1"}, []string{"min-replicas-to-write 1", "min-replicas-max-lag 2"}},
	RedlockCrash: {[]string{"n1", "n2", "n3"}, []string{"appendonly yes"}},
}

// notes returns the notes for a step. A source without a script has the step "".
func (s *Source) notes(say phrase.Catalog, step string) notes {
	if step == "" {
		step = "intro"
	}
	n, remedy := notes{Text: s.note(say, step), Remedy: s.note(say, "remedy")}, remedies[s.Kind]
	for _, server := range s.Servers {
		if !slices.Contains(remedy.nodes, server.ID) {
			continue
		}
		_, port, _ := net.SplitHostPort(server.Addr)
		for _, setting := range remedy.settings {
			n.Commands = append(n.Commands, "redis-cli -p "+port+" CONFIG SET "+setting)
		}
	}
	return n
}

// note returns the most specific phrase demo.notes.SCOPE.NAME, or "". The scope is the ID of the
// prediction, which tells a demo's variants apart, or the source's kind, or "any".
func (s *Source) note(say phrase.Catalog, name string) string {
	scopes := []string{string(s.Kind), "any"}
	if s.Prediction != nil {
		scopes = slices.Insert(scopes, 0, s.Prediction.ID)
	}
	for _, scope := range scopes {
		if key := "demo.notes." + scope + "." + name; say.Has(key) {
			return say.Say(key)
		}
	}
	return ""
}
