//go:build long

package releasetest

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"html"
	"image/png"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"lockstep/server/cli"
	"lockstep/server/testing/testenv"
	"lockstep/web/text/phrase"
)

// The quick suite tests only the newest release.

func TestReleased27c134dData(t *testing.T) {
	dir, rooms := Data(t)
	s := serveWithoutExpiry(t, dir)
	t.Run("links", func(t *testing.T) {
		var links []releasedRun
		mustSucceed(t, json.Unmarshal(File(t, "links.json"), &links))
		for _, row := range releasedTable(t, "scenarios.tsv")[1:] {
			links = append(links, releasedRun{Link: row[3], Outcome: row[1], Hash: row[2]})
		}
		checkReleasedLinks(t, s, links)
	})
	t.Run("routes", func(t *testing.T) {
		for i, row := range releasedTable(t, "routes.tsv")[1:] {
			status, err := strconv.Atoi(row[1])
			mustSucceed(t, err)
			for _, lang := range testenv.InTurn(phrase.Languages[:], i) {
				path := strings.NewReplacer("{lang}", lang, "{open}", rooms["open"].Code, "{ended}", rooms["ended"].Code).Replace(row[0])
				s.Expect(t, status, path, rooms["open"].Cookie()+"; "+rooms["ended"].Cookie(), "")
			}
		}
	})
	t.Run("rooms", func(t *testing.T) { CheckRooms(t, s, rooms) })
}

func TestReleased64b5267Data(t *testing.T) {
	t.Parallel()
	s := serveReleasedSQLite(t, "64b5267", "profile")
	checkStoredData(t, s, "64b5267", releasedJSON[map[string]storedData](t, "64b5267/held.json")["sqlite"])
	runs := releasedJSON[[]releasedRun](t, "64b5267/runs.json")
	checkReleasedLinks(t, s, slices.DeleteFunc(runs, func(r releasedRun) bool { return r.Link == "" }))
	checkReleasedRoutes(t, s, "64b5267")
	page := s.Get(t, "en/lesson/week-1-lock-notes")
	for _, part := range []string{"Notes on locks", `id="why-a-ttl"`, "<table", "<del>Release with DEL", `type="checkbox"`, "Longer than the job.", "/media/"} {
		if !strings.Contains(page, part) {
			t.Errorf("the author's lesson lacks %s", part)
		}
	}
}

func TestReleased64b5267Commands(t *testing.T) {
	t.Parallel()
	dir := releasedCopy(t, "64b5267")
	checkReleasedRuns(t, "64b5267", dir)
	type search struct {
		Args []string
		Exit int
		JSON map[string]any
	}
	for _, want := range releasedJSON[[]search](t, "64b5267/explore.json") {
		_, got := releasedOutput(t, dir, "explore", want.Args, want.Exit)
		for key, value := range want.JSON { // compare types, since a search may find a different failure
			if fmt.Sprintf("%T", got[key]) != fmt.Sprintf("%T", value) || key == "found" && got[key] != value {
				t.Errorf("explore %q: %s is %v, and was %v", want.Args, key, got[key], value)
			}
		}
	}
}

func TestReleased9c785f0Data(t *testing.T) {
	t.Parallel()
	held := releasedJSON[held9c785f0](t, "9c785f0/held.json")
	s := serveReleasedSQLite(t, "9c785f0", "profile", "roster")
	checkReleasedRoutes(t, s, "9c785f0", "{class}", held.SQLite.Class.Code, "{room}", held.SQLite.Room.Code)
	checkStore9c785f0(t, s, held.SQLite, held.Challenge)
	checkReleasedLinks(t, s, releasedJSON[[]releasedRun](t, "9c785f0/runs.json"))

	page := s.Get(t, "en/lesson/payroll")
	for _, part := range []string{"Payroll day", "Lengthen the TTL until the salary is paid once.", "Outlast the job", "What does expiry do to the holder?"} {
		if !strings.Contains(page, part) {
			t.Errorf("the author's lesson lacks %s", part)
		}
	}
	for scene, want := range held.Controls {
		_, reply := s.CallJSON(t, "/en/control/payroll/"+scene, "", nil)
		if got, _ := reply["positions"].([]any); !slices.EqualFunc(want, got, keepsShape) {
			t.Errorf("the control of %s has the positions %v, want %v", scene, got, want)
		}
	}
}

func TestReleased9c785f0Commands(t *testing.T) {
	t.Parallel()
	dir := releasedCopy(t, "9c785f0")
	checkReleasedRuns(t, "9c785f0", dir)
	mustRun(t, "lint", filepath.Join(dir, "data"))
}

func TestReleasedE2e7223Data(t *testing.T) {
	t.Setenv("LOCKSTEP_DEMOS", "true")
	held := releasedJSON[heldE2e7223](t, "e2e7223/held.json")
	s := serveReleasedSQLite(t, "e2e7223", "roster")
	checkReleasedRoutes(t, s, "e2e7223", "{room}", held.SQLite.Room.Code)
	checkReleasedLinks(t, s, releasedJSON[[]releasedRun](t, "e2e7223/runs.json"))
	held.SQLite.checkClasses(t, s)
	held.SQLite.checkRoom(t, s)
	held.checkNewLearner(t, s)

	page := s.Get(t, "en/lesson/rota")
	for _, part := range []string{"The night rota", "ROTA_LOCK_KEY", "Release only your own lock"} {
		if !strings.Contains(page, part) {
			t.Errorf("the author's lesson lacks %s", part)
		}
	}
	_, reply := s.CallJSON(t, "/en/control/rota/reads", "", nil)
	if got, _ := reply["positions"].([]any); !slices.EqualFunc(held.Control, got, keepsShape) {
		t.Errorf("the slider has the positions %v, want %v", got, held.Control)
	}
}

func TestReleasedE2e7223Commands(t *testing.T) {
	t.Parallel()
	dir := releasedCopy(t, "e2e7223")
	mustRun(t, "lint", filepath.Join(dir, "data"))

	for language, want := range releasedJSON[heldE2e7223](t, "e2e7223/held.json").Starters {
		cmd := exec.Command("lockstep", "new", "check", "--for", language)
		cmd.Dir = t.TempDir()
		mustSucceed(t, cmd.Run())
		var names []string
		mustSucceed(t, fs.WalkDir(os.DirFS(cmd.Dir), ".", func(path string, _ fs.DirEntry, err error) error {
			names = append(names, filepath.Base(path))
			return err
		}))
		if !slices.Contains(names, want) {
			t.Errorf("new check --for %s writes %v, want %s", language, names, want)
		}
	}
}

func TestReleased51bacd7Data(t *testing.T) {
	t.Parallel()
	held := releasedJSON[held51bacd7](t, "51bacd7/held.json")
	s := serveReleasedSQLite(t, "51bacd7", "profile", "roster")
	checkReleasedRoutes(t, s, "51bacd7")
	checkReleasedLinks(t, s, releasedJSON[[]releasedRun](t, "51bacd7/runs.json"))
	held.checkChangedVote(t, s)
	held.checkRooms(t, s)
	held.checkOverview(t, s)
	checkFerryLesson(t, s)

	var profile progressEntries
	mustSucceed(t, json.Unmarshal([]byte(storage51bacd7(t)["lockstep.progress.entries"]), &profile.Entries))
	checkSyncedProfile(t, s, held.Sync, profile)
}

func TestReleased51bacd7Commands(t *testing.T) {
	t.Parallel()
	mustRun(t, "lint", filepath.Join(releasedCopy(t, "51bacd7"), "data"))
}

func TestReleasedEa6330bData(t *testing.T) {
	t.Parallel()
	held := releasedJSON[heldEa6330b](t, "ea6330b/held.json")
	s := serveReleasedSQLite(t, "ea6330b", "roster")
	checkReleasedRoutes(t, s, "ea6330b")
	checkReleasedLinks(t, s, releasedJSON[[]releasedRun](t, "ea6330b/runs.json"))
	held.checkRoom(t, s)
	held.checkClass(t, s)
	if !strings.Contains(s.Get(t, "sitemap.xml"), "/en/lesson/bakery</loc>") {
		t.Error("the sitemap lacks the author's lesson")
	}
}

func TestReleasedEa6330bCommands(t *testing.T) {
	t.Parallel()
	dir := releasedCopy(t, "ea6330b")
	mustRun(t, "lint", filepath.Join(dir, "data"))
	if start, end := releasedOutput(t, dir, "run", []string{"bakery"}, 0); start["until"] != 30e6 || end["verdict"] != "ok" {
		t.Errorf("the author's scenario repeats until %v, and is %v", start["until"], end["verdict"])
	}
}

func TestReleased2414938Data(t *testing.T) {
	t.Parallel()
	held := releasedJSON[held2414938](t, "2414938/held.json")
	dir := renewedData(t, "2414938", "profile", "roster")
	s := serveWithoutExpiry(t, dir)
	checkReleasedRoutes(t, s, "2414938")
	runs := releasedJSON[[]releasedRun](t, "2414938/runs.json")
	for i := range runs {
		runs[i].Outcome, _ = runs[i].End["verdict"].(string)
	}
	checkReleasedLinks(t, s, runs)
	held.checkLecture(t, s)
	held.checkLearner(t, s)
	for path, parts := range map[string][]string{
		"en/play":                            {"kiosk-rounds/pause-it"},
		"en/lesson/kiosk":                    {"&#34;roll&#34;"},
		"en/lesson/kiosk-rounds/pick-a-card": {"Patience", "Renewal", "The lock still expired."},
		"en/lesson/kiosk-rounds/slide-it":    {`type="range"`, `name="lock.ttl"`},
	} {
		page := s.Get(t, path)
		for _, part := range parts {
			if !strings.Contains(page, part) {
				t.Errorf("%s lacks %s", path, part)
			}
		}
	}

	// The quiz, once open again, stays open across a restart.
	quiz := held.Withdrawn["sqlite"]
	quiz.askAgain(t, s)
	s.Stop()
	s = serveWithoutExpiry(t, dir)
	quiz.expectOpen(t, s)
	quiz.command(t, s, `{"n":1,"do":"poll-show","on":true}`)
}

func TestReleased2414938Commands(t *testing.T) {
	t.Parallel()
	dir := releasedCopy(t, "2414938")
	mustRun(t, "lint", filepath.Join(dir, "data"))
	corrected := correctedLinks(t)
	for _, want := range releasedJSON[[]releasedRun](t, "2414938/runs.json") {
		if want.Args == nil || corrected[want.Link] {
			continue
		}
		args := slices.DeleteFunc(want.Args, func(arg string) bool { return arg == "--data" || arg == "DATA" })
		if _, end := releasedOutput(t, dir, "run", args, want.Exit); !keepsShape(want.End, end) {
			t.Errorf("run %q ends with %v, want %v", args, end, want.End)
		}
	}
}

func TestReleased5b4bf87Data(t *testing.T) {
	t.Parallel()
	held := releasedJSON[held5b4bf87](t, "5b4bf87/held.json")
	s := serveReleasedSQLite(t, "5b4bf87", "roster")
	checkReleasedPages(t, s, "5b4bf87")
	runs := releasedJSON[[]releasedRun](t, "5b4bf87/runs.json")
	for i := range runs {
		runs[i].Outcome, _ = runs[i].End["verdict"].(string)
	}
	checkReleasedLinks(t, s, runs)
	held.Talk["sqlite"].checkTalk(t, s)
	held.Ballot["sqlite"].checkBallot(t, s)
	held.checkClass(t, s)

	replies := regexp.MustCompile(`(?s)<p[^>]* data-reply-to=.*?</p>`).FindAllString(s.Get(t, "en/lesson/ferry-rounds/pause-it"), -1)
	for words, want := range held.Replies {
		if got := strings.Count(strings.Join(replies, "\n"), words); got != want {
			t.Errorf("%d taps get the reply %q, want %d", got, words, want)
		}
	}
	wantContains(t, s.Get(t, "en/rounds/ferry-rounds"), "The ferry has left.")
	wantContains(t, s.Expect(t, 302, "/zh/rounds", "", ""), "lesson/ferry-rounds")
	wantContains(t, s.Get(t, "en/play?free"), "clock-jump")
}

func TestReleased5b4bf87Commands(t *testing.T) {
	t.Parallel()
	dir := releasedCopy(t, "5b4bf87")
	mustRun(t, "lint", filepath.Join(dir, "data"))
	corrected := correctedLinks(t)
	for _, want := range releasedJSON[[]releasedRun](t, "5b4bf87/runs.json") {
		if corrected[want.Link] {
			continue
		}
		args := slices.DeleteFunc(want.Args, func(arg string) bool { return arg == "--data" || arg == "@own" })
		if _, end := releasedOutput(t, dir, "run", args, want.Exit); !keepsShape(want.End, end) {
			t.Errorf("run %q ends with %v, want %v", args, end, want.End)
		}
	}
	want := releasedJSON[held5b4bf87](t, "5b4bf87/held.json").Cells
	if got := releasedCommand(t, dir, []string{"matrix", "--format", "json", "--data", filepath.Join(dir, "columns")}, 0); !keepsShape([]any{want}, got) {
		t.Errorf("an author's matrix is %v, want the cells %v", got, want)
	}
}

func TestReleased80b8151Data(t *testing.T) {
	t.Parallel()
	held := releasedJSON[held80b8151](t, "80b8151/held.json")
	s := checkFiles(t, "80b8151", "roster", "profile")
	held.checkRooms(t, s, held.SQLite)
	held.checkLearners(t, s)
	held.checkTalks(t, s)
	held.checkLessons(t, s)
}

func TestReleased80b8151Commands(t *testing.T) {
	t.Parallel()
	mustRun(t, "lint", filepath.Join(releasedCopy(t, "80b8151"), "data"))
	wantContains(t, mustRun(t, "--version"), "\nRedis format")
}

func TestReleased80b8151FolderOfTeach(t *testing.T) {
	testenv.NeedGenerated(t)
	home := t.TempDir()
	for _, name := range []string{"HOME", "XDG_CONFIG_HOME", "AppData", "PATH"} { // without Redis or a browser
		t.Setenv(name, home)
	}
	t.Setenv("BROWSER", "")
	config, err := os.UserConfigDir()
	mustSucceed(t, err)
	mustSucceed(t, os.CopyFS(filepath.Join(config, "lockstep"), os.DirFS(renewedData(t, "80b8151", "roster"))))

	ctx, cancel := context.WithCancel(t.Context())
	terminal, stdout := io.Pipe()
	go func() {
		args := strings.Fields("teach --addr 127.0.0.1:0 --public-url http://laptop.test --instructor-token sesame --room-silence 2562047h --room-keep 2562047h")
		stdout.CloseWithError(fmt.Errorf("exit status %d", cli.Run(ctx, args, stdout, io.Discard)))
	}()
	defer io.Copy(io.Discard, terminal) // until the server has stopped
	defer cancel()
	printed, err := bufio.NewReader(terminal).ReadString('#') // of the ticket
	mustSucceed(t, err)
	wantContains(t, printed, "The address was http://127.0.0.1:21400/ last time")

	s := testServer{URL: regexp.MustCompile(`http://localhost:\d+/`).FindString(printed)}
	s.EnterToken(t, "sesame")
	stored := releasedJSON[held80b8151](t, "80b8151/held.json").SQLite
	wantContains(t, s.Expect(t, 200, "/en/teach", stored.Talk.Cookie+"; "+stored.Class.Cookie, ""), stored.Talk.Code, "Morning bakers", "The morning shift")
}

func TestReleased0606925Data(t *testing.T) {
	t.Parallel()
	held := releasedJSON[held0606925](t, "0606925/held.json")
	s := checkFiles(t, "0606925", "roster")
	held.checkStore(t, s)
	held.checkTalks(t, s)
}

func TestReleased0606925Commands(t *testing.T) {
	t.Parallel()
	data := filepath.Join(releasedCopy(t, "0606925"), "data")
	talks := string(File(t, "0606925/data/lessons/talks.yaml"))
	for _, row := range releasedTable(t, "0606925/names.tsv")[1:] {
		names, err := json.Marshal(strings.Fields(row[1]))
		mustSucceed(t, err)
		talks += fmt.Sprintf("- {id: all-%s, title: All, lessons: [{lesson: %[1]s, skip: %s}]}\n", row[0], names)
	}
	mustSucceed(t, os.WriteFile(filepath.Join(data, "lessons", "talks.yaml"), []byte(talks), 0o644))
	mustRun(t, "lint", data)

	type command struct {
		Args   []string
		Events []any
	}
	for _, want := range releasedJSON[[]command](t, "0606925/runs.json") {
		if want.Args == nil {
			continue
		}
		if i := slices.Index(want.Args, "@own"); i >= 0 {
			want.Args[i] = data
		}
		events := releasedCommand(t, data, append([]string{"run", "--format", "json"}, want.Args...), 0)
		if !keepsShape(want.Events, events) {
			t.Errorf("run %q lacks one of the events %v", want.Args, want.Events)
		}
	}
}

func TestReleasedA5e8643Data(t *testing.T) {
	t.Parallel()
	held := releasedJSON[heldA5e8643](t, "a5e8643/held.json")
	s := checkFiles(t, "a5e8643", "roster")
	held.checkStore(t, s)
	held.checkTalks(t, s)
	held.checkHandle(t, s)
	checkReleasedStream(t, s)

	wantContains(t, html.UnescapeString(s.Get(t, "en/play/market")), "The stall's padlock")
	wantContains(t, s.Get(t, "ms/"), "Market week")
	for _, path := range []string{"ms/playground", "en/rounds/market-rounds", "zh/table/market-rounds"} {
		if image, err := png.DecodeConfig(strings.NewReader(s.Get(t, "preview/"+path+".png"))); err != nil || image.Width < 600 {
			t.Errorf("the preview %s is %d pixels wide: %v", path, image.Width, err)
		}
	}
}

func TestReleasedA5e8643Commands(t *testing.T) {
	t.Parallel()
	mustRun(t, "lint", filepath.Join(releasedCopy(t, "a5e8643"), "data"))
}

func TestReleased851bad9Data(t *testing.T) {
	t.Parallel()
	s := checkFiles(t, "851bad9")
	checkMomentHandles(t, s)
	if strings.Contains(s.Get(t, "en/rows?only=fields"), "{placeholder}") {
		t.Error("an author's phrase is shown with its unknown placeholder")
	}
	code, owner := s.OpenRoomWith(t, "talk=tokens")
	wantContains(t, s.PresenterPage(t, code, owner), "Note 1.", "Note 2.", "Note 3.", "Note 4.", "Note 5.")

	// The room's poll was revealed without votes, and then withdrawn. Asking again starts a new one.
	room := releasedJSON[struct{ Room withdrawnQuiz }](t, "851bad9/held.json").Room
	if asked, _ := s.PresenterState(t, room.Code, room.Cookie)["own"].(fields)["asked"].([]any); len(asked) > 0 {
		t.Errorf("the withdrawn question counts as asked: %v", asked)
	}
	room.command(t, s, `{"n":1,"do":"poll-ask","predict":"gate/expiry"}`)
	poll := s.PresenterState(t, room.Code, room.Cookie)["room"].(fields)["poll"].(fields)
	if poll["phase"] != "open" || poll["right"] != nil {
		t.Errorf("the poll is %v, want it open and without its answer", poll)
	}
}

func TestReleased851bad9Commands(t *testing.T) {
	t.Parallel()
	mustRun(t, "lint", filepath.Join(releasedCopy(t, "851bad9"), "data"))
	wantContains(t, mustRun(t, "run", "S12.DB", "--format", "json"), `"verdict":"guarded"`)
	wantContains(t, mustRun(t, "run", "S2.DB", "--format", "json"), `"verdict":"ok"`)
}

func TestReleasedD4955e4Data(t *testing.T) {
	t.Parallel()
	s := checkFiles(t, "d4955e4", "profile", "roster")
	held := releasedJSON[storedData](t, "d4955e4/held.json")
	held.Class.expectRows(t, s, held.Class.CSV)
	checkSyncedProfile(t, s, held.Token, releasedJSON[progressEntries](t, "d4955e4/lockstep-progress.json"))

	room := releasedJSON[struct{ Room struct{ Code, Cookie string } }](t, "d4955e4/held.json").Room
	wantContains(t, s.PresenterPage(t, room.Code, room.Cookie), `data-key="choose-ttl~list"`, `data-key="failover-ttl~list"`, `data-key="your-lock~list"`)
}
