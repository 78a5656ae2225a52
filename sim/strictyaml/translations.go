package strictyaml

import "strings"

// Translations is like [Value.Fields] for a mapping from languages to texts, but also
// accepts a single text, which it passes to the reader of every required language.
func (v Value) Translations(known map[string]Reader, required ...string) error {
	if v.IsNull() {
		return v.Errorf("the text is empty; write one after the colon")
	}

	// Fields rejects a mistyped mapping, which would otherwise be shown to users as a text.
	if v.kind != kindScalar || isMistypedMapping(v.text, known) {
		return v.Fields(known, required...)
	}

	for _, lang := range required {
		if err := known[lang](v); err != nil {
			return err
		}
	}
	return nil
}

// isMistypedMapping reports whether a scalar was meant as a mapping with one of the known keys. YAML
// reads "en:Title" as a scalar because it lacks a space, and "｛en：Title｝" because its punctuation is
// full-width.
func isMistypedMapping(text string, known map[string]Reader) bool {
	text = strings.TrimLeft(text, "｛ ")
	colon := strings.IndexAny(text, ":：")
	return colon >= 0 && known[text[:colon]] != nil
}
