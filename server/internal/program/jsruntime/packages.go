package jsruntime

import (
	"embed"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"github.com/grafana/sobek"
)

// npm/node_modules exists only if npm was available at build time.
//
//go:embed lib/*.cjs npm
var embedded embed.FS

// moduleNames are the modules that a program can import.
var moduleNames = []string{
	"lockstep", "redis", "ioredis", "redlock", "uuid", "dotenv",
	"assert", "assert/strict", "buffer", "console", "crypto", "events", "os", "perf_hooks", "process", "timers", "timers/promises", "util",
}

const (
	hostFile    = "lib/host"
	redlockFile = "npm/node_modules/redlock/dist/cjs/index.js"
)

// moduleFile returns the embedded file of a module that a program asks for.
func (e *Engine) moduleFile(name string) (string, error) {
	switch bare := strings.TrimPrefix(name, "node:"); {
	case bare == "redlock":
		if _, err := fs.Stat(e.files, redlockFile); err != nil {
			return "", fmt.Errorf("module %q is missing because Lockstep was built without npm; install Node.js and run make build", name)
		}
		return redlockFile, nil
	case bare == "dotenv/config":
		return "lib/dotenv.cjs", nil
	case bare == "node-abort-controller": // redlock's polyfill
		return "lib/abort.cjs", nil
	case slices.Contains(moduleNames, bare):
		return "lib/" + strings.ReplaceAll(bare, "/", "_") + ".cjs", nil
	}
	return "", fmt.Errorf("module %q is not supported in Lockstep; available modules: %s", name, strings.Join(moduleNames, ", "))
}

// load returns the exports of an embedded file, running it on first use.
func (p *process) load(file string) *sobek.Object {
	if exports, ok := p.modules[file]; ok {
		return exports
	}
	code := p.engine.builtins[file]
	if code == nil {
		source := must(fs.ReadFile(p.engine.files, file))
		code = must(compileCommonJS(file, "module, exports, require", `"use strict";`+string(source)))
		p.engine.builtins[file] = code
	}
	require := func(name string) *sobek.Object {
		if strings.HasPrefix(name, "./") {
			return p.load(path.Join(path.Dir(file), name))
		}
		return p.load(must(p.engine.moduleFile(name)))
	}
	module := p.object(member{"exports", p.vm.NewObject()})
	must(p.call(must(p.vm.RunProgram(code)), module, module.Get("exports"), require))
	p.modules[file] = module.Get("exports").ToObject(p.vm)
	return p.modules[file]
}
