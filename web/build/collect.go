package main

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
)

// asset is one file for the browser.
type asset struct {
	name   string // style.css
	hashed string // style.0123456789ab.css
	body   []byte
}

// collect builds or reads all assets under root. If names is set, the WebAssembly keeps its
// function names.
func collect(root, goroot string, level compression, names bool) ([]asset, error) {
	style, err := concat(filepath.Join(root, "web", "style"), ".css")
	if err != nil {
		return nil, err
	}
	if style, err = lower("style.css", style); err != nil {
		return nil, err
	}
	codeMirror, err := bundleEditor(root)
	if err != nil {
		return nil, err
	}
	assets := []asset{hashAsset(level, "style.css", style), hashAsset(level, editor, codeMirror)}

	// The loader must come from the toolchain that compiles the viewer.
	loader, err := os.ReadFile(filepath.Join(goroot, "lib", "wasm", "wasm_exec.js"))
	if err != nil {
		return nil, err
	}
	wasm, err := compile(root, names)
	if err != nil {
		return nil, err
	}
	client := []asset{{name: "wasm_exec.js", body: loader}, {name: viewer, body: wasm}}

	static := filepath.Join(root, "web", "static")
	files, err := os.ReadDir(static)
	if err != nil {
		return nil, err
	}
	for _, f := range files {
		name, read := f.Name(), os.ReadFile
		if f.IsDir() {
			name, read = name+".js", bundleScripts
		}
		body, err := read(filepath.Join(static, f.Name()))
		if err != nil {
			return nil, err
		}
		if body, err = lower(name, body); err != nil {
			return nil, err
		}
		if f.IsDir() {
			client = append(client, asset{name: name, body: body})
		} else {
			assets = append(assets, hashAsset(level, name, body))
		}
	}
	return append(assets, hashGroup(level, client)...), nil
}

// hashAsset names an asset by the hash of its content.
func hashAsset(level compression, name string, body []byte) asset {
	return hashGroup(level, []asset{{name: name, body: body}})[0]
}

// hashGroup names assets by one hash of all their contents, so that a browser cannot mix files
// from different builds.
func hashGroup(level compression, group []asset) []asset {
	sum := sha256.New()
	fmt.Fprintln(sum, level) // a release must not reuse the files of a fast build
	for _, a := range group {
		fmt.Fprintf(sum, "%s %d\n", a.name, len(a.body))
		sum.Write(a.body)
	}
	hash := hex.EncodeToString(sum.Sum(nil)[:6])
	for i, a := range group {
		ext := path.Ext(a.name)
		group[i].hashed = a.name[:len(a.name)-len(ext)] + "." + hash + ext
	}
	return group
}

// concat joins a directory's files with the extension ext, sorted by name.
func concat(dir, ext string) ([]byte, error) {
	names, err := filepath.Glob(filepath.Join(dir, "*"+ext))
	if err != nil {
		return nil, err
	}
	if len(names) == 0 {
		return nil, fmt.Errorf("%s: no *%s files found", dir, ext)
	}
	slices.Sort(names)
	var all bytes.Buffer
	for _, name := range names {
		b, err := os.ReadFile(name)
		if err != nil {
			return nil, err
		}
		all.Write(bytes.TrimRight(b, "\n"))
		all.WriteByte('\n')
	}
	return all.Bytes(), nil
}

// compile builds the viewer reproducibly. The output stays in .cache so that the go
// command can skip linking when nothing has changed.
func compile(root string, names bool) ([]byte, error) {
	out := filepath.Join(root, ".cache", viewer)
	// Code without inlining is more repetitive and compresses better.
	args := []string{"build", "-trimpath", "-buildvcs=false", "-tags=" + viewerTag, "-gcflags=all=-l", "-o", out}
	if !names {
		args = append(args, "-ldflags=-s -w")
	}
	build := exec.Command("go", append(args, "./wasm")...)
	build.Dir = root
	build.Env = append(os.Environ(), "GOOS=js", "GOARCH=wasm")
	if _, err := output(build); err != nil {
		return nil, err
	}
	return os.ReadFile(out)
}

// output runs a command and returns its stdout. An error includes its stderr.
func output(cmd *exec.Cmd) ([]byte, error) {
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("%s: %w\n%s", cmd, err, bytes.TrimSpace(stderr.Bytes()))
	}
	return out, nil
}
