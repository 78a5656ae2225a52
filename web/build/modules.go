package main

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/evanw/esbuild/pkg/api"
)

// entryPoint marks a folder of web/static as ES modules.
const entryPoint = "main.js"

// bundleScripts returns a folder's scripts as one. A folder with an entry point is bundled;
// any other is concatenated.
func bundleScripts(dir string) ([]byte, error) {
	if _, err := os.Stat(filepath.Join(dir, entryPoint)); errors.Is(err, fs.ErrNotExist) {
		return concat(dir, ".js")
	}
	result := api.Build(api.BuildOptions{
		AbsWorkingDir: dir, EntryPoints: []string{entryPoint}, Bundle: true,
		Format: api.FormatIIFE, Charset: api.CharsetUTF8,
	})
	if err := esbuildError(dir, result.Errors); err != nil {
		return nil, err
	}
	return result.OutputFiles[0].Contents, nil
}
