package cli

import (
	"encoding/json"
	"io"
	"strconv"

	"lockstep/lessons"
	"lockstep/server/checker/checkreport"
	"lockstep/server/course/lesson"
	"lockstep/web/text/phrase"
)

func jsonEncoder(out io.Writer) *json.Encoder {
	encoder := json.NewEncoder(out)
	encoder.SetEscapeHTML(false)
	return encoder
}

// encode writes the only result of a check as JSON or SARIF.
func (c *checkCommand) encode(out io.Writer, phrases phrase.Catalog, result *checkreport.Result) error {
	if c.Format == "json" {
		return jsonEncoder(out).Encode(result)
	}
	return c.writeSARIF(out, phrases, result)
}

func (c *checkCommand) writeSARIF(out io.Writer, phrases phrase.Catalog, results ...*checkreport.Result) error {
	sarif := checkreport.SARIF{
		Phrases:     phrases,
		Version:     thisBuild().String(),
		OmitAllowed: c.OmitAllowed,
		Private:     c.Env != nil,
	}

	encoder := jsonEncoder(out)
	encoder.SetIndent("", "  ")
	return encoder.Encode(sarif.Log(results))
}

// baseText returns the settings of the text renderer that all modes share.
func (c *checkCommand) baseText(phrases phrase.Catalog, root string, color bool) checkreport.Text {
	return checkreport.Text{
		Phrases:     phrases,
		Site:        root + c.Lang + "/",
		Escape:      escape,
		Color:       color,
		Verbose:     c.Verbose,
		LessonTitle: lessonTitles(c.Lang),
	}
}

// lessonTitles returns a function that gives the title of a built-in lesson.
func lessonTitles(lang string) func(slug string) string {
	return func(slug string) string { return lesson.DeclaredTitle(lessons.FS, slug+"."+lang+".md") }
}

// recordedText returns the renderer for the check of a command or a log, whose findings have no links.
func (c *checkCommand) recordedText(env *environment, phrases phrase.Catalog) checkreport.Text {
	text := c.baseText(phrases, noServer, env.color)
	text.Recorded = true
	text.NameBlocked = true
	return text
}

// flagHints explains a failure that comes from --strict or --max-warnings.
func (c *checkCommand) flagHints(text checkreport.Text, results ...*checkreport.Result) []string {
	var hints []string
	if c.failsStrictly(results...) {
		hints = append(hints, text.Hint("strict-hint"))
	}
	if c.tooManyWarnings(results...) {
		hints = append(hints, text.Hint("warnings-hint", "max", strconv.Itoa(*c.MaxWarnings)))
	}
	return hints
}
