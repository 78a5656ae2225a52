package cli

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"lockstep/server/checker/drivergen"
	"lockstep/server/checker/explore"
	"lockstep/server/course/exercise"
	"lockstep/server/javascript/bundle"
	"lockstep/server/runs/editions"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/web/text/phrase"
)

// driverFlag is the flag --driver. A user's file often only exports functions such as acquire and
// release. A driver is the code that calls them around work(), so that the lock can be simulated.
type driverFlag struct {
	Driver string `placeholder:"FILE" help:"Your own test driver: code that calls the lock and runs work() while holding it. By default, Lockstep generates one."`
}

// drive adds a driver to a program: the user's, or a generated one if the program needs it. The
// errors are those of [drivergen.Prepare], or a usage error about the flag.
func (f driverFlag) drive(env *environment, program string, permits int) (*drivergen.Result, error) {
	own, err := f.readDriver()
	if err != nil {
		return nil, err
	}

	library, ok := editions.OpenBuiltin(drivergen.Scenario)
	if !ok {
		return nil, errors.New("the built-in scenario for trials is missing")
	}
	library.SetProgramRunner(programWorkers)
	pool := explore.NewPool(library, 1)
	defer pool.Close()
	return drivergen.Prepare(env.ctx, program, own, permits, pool)
}

// readDriver returns the source of the user's driver, or "" without the flag.
func (f driverFlag) readDriver() (string, error) {
	if f.Driver == "" {
		return "", nil
	}

	folder := plainFiles{os.DirFS(filepath.Dir(f.Driver))}
	file, err := folder.Open(filepath.Base(f.Driver))
	if err != nil {
		return "", fileError(f.Driver, err)
	}
	defer file.Close()
	data, err := io.ReadAll(io.LimitReader(file, run.MaxProgram+1))
	if err != nil {
		return "", fileError(f.Driver, err)
	}

	source := bundle.UnifyLineEnds(string(data))
	switch {
	case len(source) > run.MaxProgram:
		return "", usagef("--driver: %s is larger than %d KiB", escape(f.Driver), run.MaxProgram>>10)
	case !utf8.ValidString(source) || strings.Contains(source, "\x00"):
		return "", usagef("--driver: %s is not UTF-8 text", escape(f.Driver))
	case strings.TrimSpace(source) == "":
		return "", usagef("--driver: %s is empty; omit the flag to generate a driver", escape(f.Driver))
	}
	return source, nil
}

// printDriver shows a generated driver with its assumptions. It prints nothing for any other result.
func printDriver(w io.Writer, phrases phrase.Catalog, result *drivergen.Result) {
	if len(result.Assumptions) == 0 {
		return
	}
	text := phrases.Say("driver.title") + "\n" + indentDriver(result.Source) + phrases.Say("driver.assumptions") + "\n"
	for _, assumption := range result.Assumptions {
		text += "  - " + assumption.In(phrases) + "\n"
	}
	text += phrases.Say("driver.edit") + "\n"

	if result.ReplacedWork != nil {
		text += "\n" + result.ReplacedWork.In(phrases) + "\n"
	}
	if read := result.EarlyRead; read != nil {
		remark := phrases.Say("sentence.and", "sentence", read.Text.In(phrases), "more", phrases.Say("check.read-before-lock.fix"))
		text += phrases.Say("driver.remark", "line", strconv.Itoa(read.Line), "text", remark) + "\n"
	}
	fmt.Fprintln(w, escapeLines(text))
}

func indentDriver(source string) (text string) {
	for line := range strings.Lines(source) {
		text += strings.TrimRight("    "+line, " \n") + "\n"
	}
	return text
}

// refusalText says why no driver could be generated, with the position in the program.
func refusalText(phrases phrase.Catalog, argument string, refusal *drivergen.Refusal) string {
	return programPosition(argument, refusal.File, refusal.Line) + ": " + escape(refusal.Reason.In(phrases))
}

// printSuggestion prints the best candidate, if there is one, when driver generation has
// failed.
func printSuggestion(w io.Writer, phrases phrase.Catalog, refusal *drivergen.Refusal) {
	if refusal.Source != "" {
		fmt.Fprintln(w, escapeLines(phrases.Say("driver.suggestion")+"\n"+indentDriver(refusal.Source)))
	}
}

// driveProgram adds a driver to the program in o's run, and prints the driver to w. If none
// can be generated, the program is unchanged and o records why.
func (c *runCommand) driveProgram(env *environment, w io.Writer, o *runOutput, library *scenario.Library) error {
	file := c.Scenario
	if !isProgramFile(file) {
		if c.Driver != "" {
			return usagef("--driver applies only to a program (a JavaScript or TypeScript file), not to %s", escape(file))
		}
		return nil
	}
	if o.traffic {
		if c.Driver != "" {
			return usagef("--driver does not apply to %s, which calls the program's handle(request) itself", escape(o.scenario.ID))
		}
		return nil
	}

	i := slices.IndexFunc(o.run.Params, func(p run.Param) bool { return p.Name == run.ProgramParam })
	result, err := c.drive(env, o.run.Params[i].Value, exercise.PermitsOf(library, o.run))
	if stopped, ok := errors.AsType[*run.ProgramError](err); ok {
		return programError(file, stopped)
	}
	if refusal, ok := errors.AsType[*drivergen.Refusal](err); ok {
		printSuggestion(env.stderr, o.phrases, refusal)
		return o.noteRefusal(file, refusal)
	}
	if err != nil {
		return err
	}

	o.run.Params[i].Value = result.Program
	printDriver(w, o.phrases, result)
	return nil
}

// noteRefusal decides what it means for the run that the program in file got no driver.
func (o *runOutput) noteRefusal(file string, refusal *drivergen.Refusal) error {
	switch refusal.Kind {
	case drivergen.NoLock: // a program without a lock runs as it is
		return nil
	case drivergen.Missing, drivergen.Handler: // it lacks an import, or needs a scenario with requests
		return &usageError{refusalText(o.phrases, file, refusal)}
	}

	// The program runs as it is too, but the refusal is reported if that fails.
	o.refusal = refusalText(o.phrases, file, refusal)
	return nil
}
