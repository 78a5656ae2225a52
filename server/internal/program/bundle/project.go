package bundle

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"unicode/utf8"

	"github.com/evanw/esbuild/pkg/api"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"lockstep/sim/run"
)

// readSource reads a text file. Opening a named pipe or reading a device could block forever.
func readSource(file string) (string, error) {
	if info, err := os.Stat(file); err != nil {
		return "", err
	} else if !info.Mode().IsRegular() {
		return "", &run.ProgramError{Kind: run.ProgramSyntax, Message: "expected a regular file"}
	}
	f, err := os.Open(file)
	if err != nil {
		return "", err
	}
	defer f.Close()
	// Windows PowerShell's > writes UTF-16 with a byte order mark.
	source, err := io.ReadAll(io.LimitReader(transform.NewReader(f, unicode.BOMOverride(transform.Nop)), run.MaxBundle+1))
	switch {
	case err != nil:
		return "", err
	case len(source) > run.MaxBundle:
		return "", &run.ProgramError{Kind: run.ProgramTooLarge, Message: fmt.Sprintf("the file is larger than %d MiB", run.MaxBundle>>20)}
	case !utf8.Valid(source):
		return "", &run.ProgramError{Kind: run.ProgramSyntax, Message: "the file is not UTF-8 text; save it as UTF-8"}
	}
	return string(source), nil
}

// readProblem describes an error of readSource without the absolute path.
func readProblem(err error) string {
	if pathErr, ok := errors.AsType[*fs.PathError](err); ok {
		return pathErr.Err.Error()
	}
	return err.Error()
}

// nearest returns the path of the closest file of that name beside or above file, or "".
func nearest(file, name string) string {
	for dir := filepath.Dir(file); dir != file; file, dir = dir, filepath.Dir(dir) {
		if _, err := os.Stat(filepath.Join(dir, name)); err == nil {
			return filepath.Join(dir, name)
		}
	}
	return ""
}

// isModule reports whether its extension or package.json makes a file an ES module.
func isModule(file string) bool {
	switch strings.ToLower(filepath.Ext(file)) {
	case ".mjs", ".mts":
		return true
	case ".js", ".ts":
		var manifest struct{ Type string }
		text, err := readSource(nearest(file, "package.json"))
		return err == nil && json.Unmarshal([]byte(text), &manifest) == nil && manifest.Type == "module"
	}
	return false
}

// compilerOptions returns the settings of the project's tsconfig.json that change how a
// class runs. esbuild follows comments, extends and target, but does not expose the
// result, so this compiles a sample and inspects that.
func compilerOptions(entry string) (legacyDecorators, defineFields bool) {
	config := nearest(entry, "tsconfig.json")
	if config == "" {
		return false, false
	}
	result := api.Build(api.BuildOptions{
		Tsconfig: config,
		Stdin:    &api.StdinOptions{Loader: api.LoaderTS, Contents: "class A { sampleField }; class B { @decorator method() {} }"},
	})
	if len(result.OutputFiles) == 0 {
		return false, false
	}
	code := string(result.OutputFiles[0].Contents)
	return strings.Contains(code, "__decorateClass"), strings.Contains(code, "sampleField")
}
