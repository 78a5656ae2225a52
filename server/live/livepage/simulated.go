package livepage

import "lockstep/web/text/phrase"

// simulatedSuffix ends the key of a phrase that replaces another in a demo on simulated servers.
const simulatedSuffix = ".simulated"

// SayOfDemo returns the phrase with a key. For a simulated demo, it returns KEY.simulated if there
// is one. Each phrase that speaks of real Redis, its processes or its settings has such a twin.
func SayOfDemo(say phrase.Catalog, simulated bool, key string, args ...string) string {
	if simulated && say.Has(key+simulatedSuffix) {
		key += simulatedSuffix
	}
	return say.Say(key, args...)
}

// Title returns the heading of a source's page.
func Title(say phrase.Catalog, kind Kind, simulated bool) string {
	return SayOfDemo(say, simulated, "livepage.title."+string(kind))
}

// software names what the source's servers run.
func (s *Source) software(say phrase.Catalog) string {
	if s.Simulated {
		return say.Say("demo.simulated")
	}
	return s.Version
}
