package lint

import (
	"io/fs"
	"path"
	"slices"
	"strings"
	"sync"

	"lockstep/server/course/lesson"
	"lockstep/server/course/userfiles"
	"lockstep/web/text/phrase"
)

// Folder is a user's lessons folder.
type Folder struct {
	Disk    fs.FS  // the user's files
	BuiltIn fs.FS  // the course that they extend
	Tree    fs.FS  // both together, as the server reads them
	Only    string // the only user file to report on, or empty for all
}

// FolderReport is the result of CheckFolder. Only Problems are errors.
type FolderReport struct {
	Problems []Problem
	Warnings []Problem // content that may not appear as its author expects
	Advice   []Problem // differences from the structure of the built-in course
	Read     []Problem // files that were read; Problem.Text is the lesson's page, or empty
	Skipped  []Problem // files that were skipped; Problem.Text is the reason
}

// CheckFolder checks a user's files and lists each as read or skipped. It checks the built-in
// programs and links only if the user's files can affect them.
func CheckFolder(f Folder) (*FolderReport, error) {
	tree := &recordingFS{FS: f.Tree}
	onlyAdds := f.BuiltIn != nil && userfiles.FS{Disk: f.Disk}.OnlyAdds(f.BuiltIn)
	c := &checker{tree: tree, folder: &f, trustBuiltIn: onlyAdds}
	if err := c.check(); err != nil {
		return nil, err
	}

	r := &FolderReport{Problems: c.Problems, Warnings: sorted(c.warnings), Advice: sorted(c.advice)}
	if f.Only != "" {
		c.listFile(r, f.Only, tree)
		c.narrowTo(r, f.Only)
		return r, nil
	}

	err := fs.WalkDir(f.Disk, ".", func(file string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			r.Skipped = append(r.Skipped, Problem{File: file, Text: err.Error()})
		case !entry.IsDir():
			c.listFile(r, file, tree)
		case file != "." && c.skipsFolder(file):
			c.listFile(r, file, tree)
			return fs.SkipDir
		}
		return nil
	})
	return r, err
}

// listFile adds a file or folder to the report, as read or skipped.
func (c *checker) listFile(r *FolderReport, file string, tree *recordingFS) {
	if reason := c.skipReason(file, tree.wasOpened(treeName(file))); reason != "" {
		r.Skipped = append(r.Skipped, Problem{File: file, Text: reason})
	} else {
		r.Read = append(r.Read, Problem{File: file, Text: c.pageOf(file)})
	}
}

// narrowTo removes from the report what concerns other files.
func (c *checker) narrowTo(r *FolderReport, file string) {
	concernsFile := func(p Problem) bool { return p.File == "" || p.File == treeName(file) }
	concernsOther := func(p Problem) bool { return !concernsFile(p) }
	r.Warnings = slices.DeleteFunc(r.Warnings, concernsOther)
	r.Advice = slices.DeleteFunc(r.Advice, concernsOther)

	// An error in a file that is no lesson, such as a sample, is reported under the lesson or list
	// that uses it. Unless the file has problems of its own, those of other files must then stay.
	isLesson := c.pageOf(file) != ""
	if c.course != nil && (isLesson || slices.ContainsFunc(r.Problems, concernsFile)) {
		r.Problems = slices.DeleteFunc(r.Problems, concernsOther)
	}
}

// skipsFolder reports whether a whole folder is left out, such as .git or node_modules.
func (c *checker) skipsFolder(folder string) bool {
	if userfiles.Ignored(path.Base(folder)) {
		return true
	}
	return c.course != nil && c.course.SkipReason(folder) != ""
}

// treeName returns the name under which loaders open a file.
func treeName(file string) string {
	if userfiles.IsYAML(file) {
		return strings.TrimSuffix(file, path.Ext(file)) + ".yaml"
	}
	return file
}

// skipReason says why a file was not checked, or returns "" if it was. opened says whether any
// loader opened the file.
func (c *checker) skipReason(file string, opened bool) string {
	notALesson := "lessons cannot be checked until the phrase files are valid"
	if c.course != nil {
		notALesson = c.course.SkipReason(file)
	}

	// A draft is opened, and then skipped. A data file that was opened has been checked.
	isData := userfiles.IsYAML(file) || strings.HasPrefix(file, "code/")
	if opened && (notALesson == "" || isData) {
		return ""
	}

	switch {
	case userfiles.Ignored(path.Base(file)):
		return "hidden, temporary or generated"
	case userfiles.IsYAML(file):
		return "no YAML is read from here; a scenario belongs directly in lessons/scenarios"
	case notALesson != "":
		return notALesson
	case c.invalidLesson:
		return "an invalid lesson may use it; fix the errors first"
	}
	return "not a Markdown file, and no lesson uses it"
}

// pageOf returns the address of the page that a file defines, or "".
func (c *checker) pageOf(file string) string {
	if c.course == nil {
		return ""
	}
	for _, lang := range phrase.Languages {
		for _, l := range c.pages(lang) {
			if l.File == file {
				return "/" + l.Lang + "/" + l.Page()
			}
		}
	}
	return ""
}

// recordingFS records which files were opened. It is safe for concurrent use.
type recordingFS struct {
	fs.FS
	opened sync.Map
}

func (r *recordingFS) Open(name string) (fs.File, error) {
	r.opened.Store(name, true)
	return r.FS.Open(name)
}

func (r *recordingFS) wasOpened(name string) bool {
	_, opened := r.opened.Load(name)
	return opened
}

func (r *recordingFS) ReadDir(name string) ([]fs.DirEntry, error) { return fs.ReadDir(r.FS, name) }
func (r *recordingFS) Stat(name string) (fs.FileInfo, error)      { return fs.Stat(r.FS, name) }

// adviseOnShape suggests what a user's lesson could add, in at most one line. It replaces the
// check of required parts that built-in lessons get.
func (c *checker) adviseOnShape(l *lesson.Lesson) {
	var ideas []string
	if len(l.Scenes) == 0 {
		ideas = append(ideas, "a scene")
	}
	isQuestion := func(b lesson.Block) bool { return b.Kind == "predict" || b.Kind == "quiz" }
	if !slices.ContainsFunc(l.Blocks, isQuestion) {
		ideas = append(ideas, "a prediction or quiz")
	}

	var missing []string
	for _, lang := range phrase.Languages {
		if version, _ := c.course.Lesson(lang, l.Slug); version.Lang != lang {
			missing = append(missing, lang)
		}
	}
	if len(missing) > 0 {
		ideas = append(ideas, "translations ("+strings.Join(missing, ", ")+")")
	}

	if len(ideas) > 0 {
		c.advise(Problem{File: l.File, Text: "consider adding " + strings.Join(ideas, ", ")})
	}
}
