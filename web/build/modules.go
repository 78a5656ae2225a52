package main

import (
	"path/filepath"
	"slices"

	"github.com/evanw/esbuild/pkg/api"
)

// entryPoint is the module from which a folder of web/static is bundled.
const entryPoint = "main.js"

// moduleBundles have exports or a top-level await, so a page must load them as modules. Any other
// bundle also works as a classic script.
var moduleBundles = []string{"editor", "editor-check", "editor-driver", "exercise", "live-entry"}

// bundleScripts returns a folder's entry point and its imports as one script.
func bundleScripts(dir string) ([]byte, error) {
	format := api.FormatIIFE
	if slices.Contains(moduleBundles, filepath.Base(dir)) {
		format = api.FormatESModule
	}
	result := api.Build(api.BuildOptions{
		AbsWorkingDir: dir, EntryPoints: []string{entryPoint}, Bundle: true,
		Format: format, Charset: api.CharsetUTF8,
		TsconfigRaw: `{"compilerOptions": {"alwaysStrict": true}}`, // as modules are
	})
	if err := esbuildError(dir, result.Errors); err != nil {
		return nil, err
	}
	return result.OutputFiles[0].Contents, nil
}
