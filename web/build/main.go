// Command build compiles the WebAssembly viewer and bundles it with web/style and
// web/static into web/dist, which package web embeds:
//
//	go run ./web/build [-best] [-names] [-watch COMMAND...]
//
// Each asset is written uncompressed, with brotli and with gzip, under a name that
// contains a hash of its content. Unchanged assets are skipped. See web/README.md.
package main

import (
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// viewer is the asset name of the WebAssembly module.
const viewer = "lockstep.wasm"

// viewerTag is the build tag that leaves out code which the viewer imports but never calls.
const viewerTag = "viewer"

func main() {
	best := flag.Bool("best", false, "use the best compression instead of the fastest")
	names := flag.Bool("names", false, "keep WebAssembly function names for the browser's profiler")
	watching := flag.Bool("watch", false, "run the command in the arguments, and rebuild after every change until it ends")
	flag.Parse()
	level := fastCompression
	if *best {
		level = bestCompression
	}
	build := func() error { return run(level, *names) }
	var err error
	if *watching {
		err = watch(build, flag.Args())
	} else {
		err = build()
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "web/build:", err)
		os.Exit(1)
	}
}

func run(level compression, names bool) error {
	root, goroot, err := findRoots()
	if err != nil {
		return err
	}
	assets, err := collect(root, goroot, level, names)
	if err != nil {
		return err
	}
	d := dist{dir: filepath.Join(root, "web", "dist"), level: level}
	size, err := d.write(assets)
	if err != nil {
		return err
	}
	fmt.Printf("web/dist: the viewer is %d KiB at brotli level %d\n", size[viewer]>>10, level.brotli)
	return nil
}

// findRoots returns the directories of the module and of the Go toolchain.
func findRoots() (root, goroot string, err error) {
	out, err := output(exec.Command("go", "env", "GOMOD", "GOROOT"))
	if err != nil {
		return "", "", err
	}
	gomod, goroot, _ := strings.Cut(string(out), "\n")
	if gomod == "" || gomod == os.DevNull {
		return "", "", fmt.Errorf("no go.mod found: run this command inside the Lockstep checkout")
	}
	return filepath.Dir(gomod), strings.TrimSpace(goroot), nil
}
