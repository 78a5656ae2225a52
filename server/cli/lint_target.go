package cli

import (
	"os"
	"path"
	"path/filepath"
	"strings"

	"lockstep/server/internal/course/talks"
	"lockstep/server/internal/course/userfiles"
)

// lintTarget is the file or folder that lint checks.
type lintTarget struct {
	root    string   // the folder that is read as the lessons folder
	only    string   // a single file in it, or empty
	outside []string // lesson and scenario files in the data folder but outside the lessons folder
	served  bool     // the folder is named "lessons", so lockstep serve can read it
}

func findLintTarget(arg string) (t lintTarget, err error) {
	info, err := os.Stat(arg)
	if isMissing(err) {
		return t, usagef("no such file or folder: %s", escape(arg))
	} else if err != nil {
		return t, err
	}
	if inner, err := os.Stat(filepath.Join(arg, "lessons")); err == nil && inner.IsDir() {
		t = lintTarget{root: filepath.Join(arg, "lessons"), served: true}
		entries, err := os.ReadDir(arg)
		for _, e := range entries {
			if ext := strings.ToLower(path.Ext(e.Name())); ext == ".md" || ext == ".markdown" || userfiles.IsYAML(ext) || e.Name() == "scenarios" {
				t.outside = append(t.outside, filepath.Join(arg, e.Name()))
			}
		}
		return t, err
	}
	abs, err := filepath.Abs(arg)
	if err != nil {
		return t, err
	}
	// A path inside a lessons folder may depend on the scenarios and images around it.
	for dir, root := abs, arg; dir != filepath.Dir(dir); dir, root = filepath.Dir(dir), filepath.Join(root, "..") {
		if filepath.Base(dir) == "lessons" {
			t = lintTarget{root: root, served: true}
			if !info.IsDir() {
				t.only = filepath.ToSlash(strings.TrimPrefix(abs, dir+string(filepath.Separator)))
			}
			return t, nil
		}
	}
	switch {
	case info.IsDir():
		return lintTarget{root: arg}, nil
	case userfiles.IsYAML(arg) && filepath.Base(filepath.Dir(abs)) == "scenarios":
		return lintTarget{root: filepath.Join(arg, "..", ".."), only: "scenarios/" + info.Name()}, nil
	case userfiles.IsYAML(arg) && info.Name() != talks.File:
		return t, usagef("%s is not in a lessons/scenarios folder; move it there, or check it with lockstep run", escape(arg))
	}
	return lintTarget{root: filepath.Dir(arg), only: info.Name()}, nil
}
