// Command release cross-compiles Lockstep and writes one archive per target, the npm
// packages and SHA256SUMS. Run it through make release, which builds the browser client first.
package main

import (
	"compress/gzip"
	"crypto/sha256"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
)

// bundledFiles are copied from the checkout into every archive, and into the main npm package. They
// include every file that the README and the manual link to, except for the source.
var bundledFiles = []string{"README.md", "web/readme/*.png", "docs/*.md", "server/deploy/lockstep.service", "server/deploy/nginx.conf"}

// sourceLink matches the README's links into the source, whose text is the path that they lead to.
var sourceLink = regexp.MustCompile("\\[(`[\\w./]+`)\\]\\((?:server|sim)/[\\w./]+\\)")

type release struct {
	dir, version, ldflags, npmName string
	npmDirs                        []string
}

func main() {
	var r release
	flag.StringVar(&r.dir, "o", "bin/release", "output folder")
	flag.StringVar(&r.version, "version", "dev", "version in the archive names")
	flag.StringVar(&r.ldflags, "ldflags", "", "linker flags")
	flag.StringVar(&r.npmName, "npm-name", "lockstep", "name of the npm package")
	npm := flag.String("npm", "", "space-separated folders whose npm dependencies are embedded")
	flag.Parse()
	r.npmDirs = strings.Fields(*npm)
	log.SetFlags(0)
	if err := r.write(flag.Args()); err != nil {
		log.Fatal("release: ", err)
	}
}

func (r release) write(names []string) error {
	targets, err := parseTargets(names)
	if err != nil {
		return err
	}
	npm, err := newNPMPackage(r.npmName, r.version)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Join(r.dir, "npm"), 0o777); err != nil {
		return err
	}
	bundled, err := readBundled(os.DirFS("."))
	if err != nil {
		return err
	}
	var sums []byte
	save := func(name string, data []byte, err error) error {
		if err != nil {
			return err
		}
		sums = fmt.Appendf(sums, "%x  %s\n", sha256.Sum256(data), name)
		fmt.Println(filepath.Join(r.dir, name))
		return os.WriteFile(filepath.Join(r.dir, name), data, 0o666)
	}
	saveNPM := func(p *npmPackage) error {
		name, data, err := p.tarball(gzip.DefaultCompression)
		return save("npm/"+name, data, err)
	}
	for _, t := range targets {
		files, err := r.contents(t)
		if err != nil {
			return fmt.Errorf("%s/%s: %w", t.os, t.arch, err)
		}
		if err := errors.Join(save(r.archive(t, append(files, bundled...))), saveNPM(npm.addPlatform(t, files[0], files[1]))); err != nil {
			return err
		}
	}
	npm.files = append(npm.files, bundled...)
	if err := saveNPM(npm); err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(r.dir, "SHA256SUMS"), sums, 0o666)
}

func (r release) archive(t target, files []file) (name string, data []byte, err error) {
	folder := fmt.Sprintf("lockstep-%s-%s-%s", r.version, t.os, t.arch)
	if t.os == "windows" {
		data, err = zipArchive(folder, files)
		return folder + ".zip", data, err
	}
	data, err = tarArchive(folder, files, gzip.DefaultCompression)
	return folder + ".tar.gz", data, err
}

// contents builds the binary for a target, and returns it and then its notices.
func (r release) contents(t target) ([]file, error) {
	notices, err := thirdPartyNotices(t, r.npmDirs)
	if err != nil {
		return nil, err
	}
	binary, err := r.compile(t)
	if err != nil {
		return nil, err
	}
	return []file{binary, {"THIRD_PARTY_NOTICES.txt", 0o644, notices}}, nil
}

// readBundled reads the bundledFiles from a checkout. Links into the source become plain paths.
func readBundled(checkout fs.FS) (files []file, err error) {
	for _, pattern := range bundledFiles {
		paths, _ := fs.Glob(checkout, pattern)
		if len(paths) == 0 {
			return nil, fmt.Errorf("%s not found: run make release in the checkout", pattern)
		}
		for _, path := range paths {
			body, err := fs.ReadFile(checkout, path)
			if err != nil {
				return nil, err
			}
			if path == "README.md" {
				body = sourceLink.ReplaceAll(body, []byte("$1"))
			}
			files = append(files, file{path, 0o644, body})
		}
	}
	return files, nil
}

func (r release) compile(t target) (file, error) {
	name := t.binaryName()
	path := filepath.Join(r.dir, name)
	defer os.Remove(path)
	if _, err := t.runGo("build", "-trimpath", "-ldflags="+r.ldflags, "-o", path, "lockstep/server"); err != nil {
		return file{}, err
	}
	body, err := os.ReadFile(path)
	return file{name, 0o755, body}, err
}

type target struct{ os, arch string }

func (t target) binaryName() string {
	if t.os == "windows" {
		return "lockstep.exe"
	}
	return "lockstep"
}

func parseTargets(names []string) ([]target, error) {
	if len(names) == 0 {
		return nil, errors.New("no targets: name at least one, such as linux/amd64")
	}
	var targets []target
	for _, name := range names {
		goos, arch, _ := strings.Cut(name, "/")
		if goos == "" || arch == "" {
			return nil, fmt.Errorf("invalid target %q: use OS/ARCH, such as linux/amd64", name)
		}
		targets = append(targets, target{goos, arch})
	}
	return targets, nil
}

// runGo runs the go command for this target and returns its trimmed output.
func (t target) runGo(args ...string) (string, error) {
	cmd := exec.Command("go", args...)
	cmd.Env = append(os.Environ(), "CGO_ENABLED=0", "GOOS="+t.os, "GOARCH="+t.arch)
	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("go %s: %w", args[0], err)
	}
	return strings.TrimSpace(string(out)), nil
}
