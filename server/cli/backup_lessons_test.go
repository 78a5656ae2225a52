package cli

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

const talkWithARound = "---\ntitle: Week 3\ntalk: {id: week-3}\n---\n" +
	"## Break it\n```round\nfrom: break-the-shop#round-1\n```\n\n![A lock](pictures/lock.svg)\n\n"

// taughtTalk is a stopped server whose class has voted in a talk from --lessons.
type taughtTalk struct {
	data, lessons string
	class         taughtClass
	csv           string
}

func teachOwnTalk(t *testing.T) taughtTalk {
	course := t.TempDir()
	saveFile(t, course, "week-3.en.md", talkWithARound)
	saveFile(t, course, "pictures/lock.svg", `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 9 9"/>`)
	saveFile(t, course, "scenarios/mine.yml", fillStarter(scenarioStarter, "mine"))
	for _, unused := range []string{".env", "grades.xlsx", "pictures/unused.svg", "_drafts/exam.md", "node_modules/x/README.md"} {
		saveFile(t, course, unused, "not for the server")
	}

	taught := taughtTalk{data: t.TempDir(), lessons: filepath.Join(course, "lessons")}
	s := serve(t, "--data", taught.data, "--lessons", taught.lessons)
	taught.class = createClass(t, s, "title=Locks")
	voteInTalk(t, s, taught.class.join(t, s, "Ali"), "week-3", round1, "A/q1/1", rightFault)
	taught.class.wantColumn(t, s, talkColumn("week-3", "1"), "Ali=1")
	taught.csv = s.Expect(t, 200, taught.class.path("results.csv"), taught.class.cookie, "")
	s.Stop()
	return taught
}

// backUp runs a backup that must succeed, and may warn.
func backUp(t *testing.T, data string) (file, stdout, stderr string) {
	t.Helper()
	file = filepath.Join(t.TempDir(), "monday.db")
	var out, warnings strings.Builder
	if status := Run(t.Context(), []string{"backup", "--data", data, file}, &out, &warnings); status != exitOK {
		t.Fatalf("backup exits with %d: %s", status, &warnings)
	}
	return file, out.String(), warnings.String()
}

func wantFilesIn(t *testing.T, folder string, want ...string) {
	t.Helper()
	var got []string
	mustSucceed(t, fs.WalkDir(os.DirFS(folder), ".", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			got = append(got, name)
		}
		return err
	}))
	if !slices.Equal(got, want) {
		t.Errorf("%s has %q, want %q", folder, got, want)
	}
}

var loadedFilesOfTheTalk = []string{"pictures/lock.svg", "scenarios/mine.yml", "week-3.en.md"}

func TestABackupRestoresTheScoresOfAnOwnTalk(t *testing.T) {
	t.Parallel()
	taught := teachOwnTalk(t)
	forgetful := serve(t, "--data", taught.data)
	forgetful.Expect(t, 404, "/en/lesson/week-3", "", "") // what is remembered is not loaded
	forgetful.Stop()

	file, stdout, stderr := backUp(t, taught.data)
	wantContains(t, stdout, "from "+taught.lessons+" to "+file+".lessons\n", "  week-3.en.md\n")
	if stderr != "" {
		t.Errorf("the backup warns: %s", stderr)
	}
	wantFilesIn(t, file+".lessons", loadedFilesOfTheTalk...)

	restored := t.TempDir()
	mustSucceed(t, os.RemoveAll(taught.lessons))
	mustSucceed(t, os.Rename(file, filepath.Join(restored, "lockstep.db")))
	mustSucceed(t, os.Rename(file+".lessons", filepath.Join(restored, "lessons")))
	if got := serve(t, "--data", restored).Expect(t, 200, taught.class.path("results.csv"), taught.class.cookie, ""); got != taught.csv {
		t.Errorf("the restored CSV is\n%s\nwant\n%s", got, taught.csv)
	}
}

func TestABackupNamesAFolderAndATalkThatAreGone(t *testing.T) {
	t.Parallel()
	taught := teachOwnTalk(t)
	mustSucceed(t, os.RemoveAll(taught.lessons))
	_, _, stderr := backUp(t, taught.data)
	wantContains(t, stderr, "is gone, so it is not copied: "+taught.lessons, "the talk week-3 has scores, but is not in the backup")
}

func TestABackupKeepsBothFoldersApart(t *testing.T) {
	t.Parallel()
	taught := teachOwnTalk(t)
	saveFile(t, taught.data, "notes.en.md", "# Notes\n")

	file, _, _ := backUp(t, taught.data)
	wantFilesIn(t, file+".lessons", loadedFilesOfTheTalk...)
	wantFilesIn(t, file+".other-lessons", "notes.en.md")

	serve(t, "--data", taught.data).Stop()
	file, _, stderr := backUp(t, taught.data)
	wantFilesIn(t, file+".lessons", "notes.en.md")
	wantFilesIn(t, file+".other-lessons", loadedFilesOfTheTalk...)
	wantContains(t, stderr, "the talk week-3 has scores, but is only in "+file+".other-lessons")
}
