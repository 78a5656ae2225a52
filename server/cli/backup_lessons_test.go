package cli

import (
	"database/sql"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"lockstep/server/testing/releasetest"
)

const talkWithARound = "---\ntitle: Week 3\ntalk: {id: week-3}\n---\n" +
	"## Break it\n```round\nfrom: break-the-shop#round-1\n```\n\n![A lock](pictures/lock.svg)\n\n"

// taughtTalk is a stopped server whose class has voted in a talk from --lessons.
type taughtTalk struct {
	data, lessons string
	class         taughtClass
	csv           string
}

// serveWithToken starts a server that grades its own talks.
func serveWithToken(t *testing.T, args ...string) *testServer {
	return serve(t, append(args, "--instructor-token", "sesame")...)
}

func teachOwnTalk(t *testing.T) taughtTalk {
	course := t.TempDir()
	saveFile(t, course, "week-3.en.md", talkWithARound)
	saveFile(t, course, "pictures/lock.svg", `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 9 9"/>`)
	saveFile(t, course, "scenarios/mine.yml", fillStarter(scenarioStarter, "mine"))

	taught := taughtTalk{data: t.TempDir(), lessons: filepath.Join(course, "lessons")}
	s := serveWithToken(t, "--data", taught.data, "--lessons", taught.lessons)
	taught.class = createClass(t, s, "title=Locks&token=sesame")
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

// filesIn returns the contents of a folder's files, by name.
func filesIn(t *testing.T, folder string) map[string]string {
	t.Helper()
	files := make(map[string]string)
	mustSucceed(t, fs.WalkDir(os.DirFS(folder), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		text, err := os.ReadFile(filepath.Join(folder, name))
		files[name] = string(text)
		return err
	}))
	return files
}

func wantSameFiles(t *testing.T, folder string, want map[string]string) {
	t.Helper()
	if got := filesIn(t, folder); !maps.Equal(got, want) {
		t.Errorf("%s has %.40q, want %.40q", folder, got, want)
	}
}

func TestTwoCoursesSurviveTwoRestores(t *testing.T) {
	t.Parallel()
	taught := teachOwnTalk(t)
	spring := filepath.Join(t.TempDir(), "spring")
	saveFile(t, spring, "draft.md", "---\ndraft: true\n---\n![A key](key.svg)\n")
	saveFile(t, spring, "key.svg", "<svg/>")
	serve(t, "--data", taught.data, "--lessons", spring).Stop()
	serve(t, "--data", taught.data, "--lessons", taught.lessons).Stop()
	ofTalk, ofSpring := filesIn(t, taught.lessons), filesIn(t, filepath.Join(spring, "lessons"))

	data := taught.data
	for range 2 {
		file, stdout, stderr := backUp(t, data)
		wantContains(t, stdout, "3 files from", "2 files from")
		if stderr != "" {
			t.Errorf("the backup warns: %s", stderr)
		}
		for _, folder := range []string{data, taught.lessons, spring} {
			mustSucceed(t, os.RemoveAll(folder))
		}

		data = filepath.Join(t.TempDir(), "restored")
		wantContains(t, mustRun(t, "restore", file, "--data", data), "lockstep serve --data "+shellQuote(data)+"\n")
		wantSameFiles(t, filepath.Join(data, "lessons"), ofTalk)
		wantSameFiles(t, filepath.Join(data, "other-lessons", "spring"), ofSpring)

		s := serveWithToken(t, "--data", data)
		if got := s.Expect(t, 200, taught.class.path("results.csv"), taught.class.cookie, ""); got != taught.csv {
			t.Errorf("the restored CSV is\n%s\nwant\n%s", got, taught.csv)
		}
		s.Stop()
	}
}

func TestAFolderThatIsGoneFailsBackupsUntilItIsForgotten(t *testing.T) {
	t.Parallel()
	taught := teachOwnTalk(t)
	mustSucceed(t, os.RemoveAll(taught.lessons))
	serve(t, "--data", taught.data) // it keeps running
	gone := taught.lessons + ": the folder is gone"

	file, restored := filepath.Join(t.TempDir(), "monday.db"), t.TempDir()
	wantFailure(t, exitFailed, gone, "backup", "--data", taught.data, file)
	wantFailure(t, exitFailed, gone, "restore", file, "--data", restored)
	serve(t, "--data", restored).Expect(t, 200, taught.class.path("results.csv"), taught.class.cookie, "")

	advice := "lockstep forget-folder --data " + shellQuote(taught.data) + " " + shellQuote(taught.lessons)
	wantFailure(t, exitFailed, advice, "backup", "--data", taught.data, file+"2")
	wantFailure(t, exitUsage, shellQuote(taught.lessons), "forget-folder", "--data", taught.data, "elsewhere")
	mustRun(t, "forget-folder", "--data", taught.data, taught.lessons)
	_, _, stderr := backUp(t, taught.data)
	wantContains(t, stderr, "the talk week-3 has scores, but is not in the backup")
}

func TestAFolderIsBackedUpAfterAStartWithoutIt(t *testing.T) {
	t.Parallel()
	data, course := t.TempDir(), t.TempDir()
	saveFile(t, course, "notes.md", "# Notes\n")
	plugged, unplugged := filepath.Join(course, "lessons"), filepath.Join(course, "away")
	serve(t, "--data", data, "--lessons", plugged).Stop()

	mustSucceed(t, os.Rename(plugged, unplugged))
	serve(t, "--data", data).Stop()
	mustSucceed(t, os.Rename(unplugged, plugged))
	_, stdout, _ := backUp(t, data)
	wantContains(t, stdout, "1 file from "+plugged)
}

func TestTheAdviceForARenamedFolderGetsItBackedUp(t *testing.T) {
	t.Parallel()
	data, course := t.TempDir(), t.TempDir()
	saveFile(t, course, "notes.md", "# Notes\n")
	before, after := filepath.Join(course, "lessons"), filepath.Join(course, "autumn")
	serve(t, "--data", data, "--lessons", course).Stop()
	mustSucceed(t, os.Rename(before, after))

	const advice = "start the server once with --lessons and its new path"
	wantFailure(t, exitFailed, advice, "backup", "--data", data, filepath.Join(t.TempDir(), "monday.db"))
	serve(t, "--data", data, "--lessons", after).Stop()
	mustRun(t, "forget-folder", "--data", data, course)
	_, stdout, _ := backUp(t, data)
	wantContains(t, stdout, "1 file from "+after)
}

func TestAnUnreadableRecordFailsRestoresAndBackups(t *testing.T) {
	t.Parallel()
	withRooms, _ := releasetest.Data(t)
	for record, tt := range map[string]struct{ data, damage string }{
		"a learner's record": {teachOwnTalk(t).data, "UPDATE roster_row SET data = 'z' || substr(data, 2)"},
		"a room":             {withRooms, "UPDATE room SET state = 'z' || substr(state, 2)"},
	} {
		t.Run(record, func(t *testing.T) {
			damaged, _, _ := backUp(t, tt.data)
			restored := t.TempDir()
			db, err := sql.Open("sqlite", damaged)
			mustSucceed(t, err)
			_, err = db.Exec(tt.damage)
			mustSucceed(t, errors.Join(err, db.Close()))

			wantFailure(t, exitFailed, record+" cannot be read", "restore", damaged, "--data", restored)
			wantFailure(t, exitFailed, record+" cannot be read", "backup", "--data", restored, damaged+"2")
		})
	}
}

func TestABackupNamesTheFilesThatItSkips(t *testing.T) {
	t.Parallel()
	data, course := t.TempDir(), t.TempDir()
	for _, name := range []string{"notes.md", "_drafts/week-2.md", "week 1/handout.pdf", ".DS_Store"} {
		saveFile(t, course, name, "# Notes\n")
	}
	serve(t, "--data", data, "--lessons", filepath.Join(course, "lessons")).Stop()
	_, stdout, _ := backUp(t, data)
	wantContains(t, stdout, "not copied, because Lockstep does not load them: _drafts, week 1/handout.pdf\n")

	for n := range 10 {
		saveFile(t, course, fmt.Sprintf("week 2/%d.pdf", n), "")
	}
	_, stdout, _ = backUp(t, data)
	wantContains(t, stdout, "week 2/7.pdf and 2 more\n")
}

func TestARestoreSuggestsTheFolderThatTheNextBackupReads(t *testing.T) {
	useTemporaryHome(t)
	file, _, _ := backUp(t, teachOwnTalk(t).data)
	config, err := os.UserConfigDir()
	mustSucceed(t, err)
	data := filepath.Join(config, "lockstep")

	wantFailure(t, exitUsage, "--data "+shellQuote(data)+"   # for teach\n", "restore", file)
	mustRun(t, "restore", file, "--data", data)
	wantContains(t, mustRun(t, "backup", filepath.Join(t.TempDir(), "tuesday.db")), "3 files from")
}

func TestARestoreNamesTheOtherFolderThatHasAScoredTalk(t *testing.T) {
	t.Parallel()
	taught := teachOwnTalk(t)
	forgetful := serve(t, "--data", taught.data)
	forgetful.Expect(t, 404, "/en/lesson/week-3", "", "") // what is remembered is not loaded
	forgetful.Stop()

	file, _, _ := backUp(t, taught.data)
	restored := t.TempDir()
	other := filepath.Join(restored, "other-lessons", filepath.Base(filepath.Dir(taught.lessons)))
	wantFailure(t, exitOK, "start the server with --lessons "+shellQuote(other), "restore", file, "--data", restored)
	taught.class.wantColumn(t, serveWithToken(t, "--data", restored, "--lessons", other), talkColumn("week-3", "1"), "Ali=1")
}

func TestABackupHasTheLessonsThatPlainWatchReads(t *testing.T) {
	useTemporaryHome(t)
	t.Chdir(t.TempDir())
	saveFile(t, ".", "notes.en.md", "# Notes\n")
	createClass(t, serve(t, "--watch", "--data", ""), "title=Locks")
	wantContains(t, mustRun(t, "backup", "monday.db"), "1 file from")
}
