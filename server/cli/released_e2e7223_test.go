package cli

import (
	"encoding/csv"
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// The tasks of the author's lesson.
const rotaExercise, rotaChallenge = "rota/safe-release", "rota/free-it"

type fourthReleaseData struct {
	SQLite, Redis fourthReleaseStore
	Challenge     struct{ Del, Delex string } // a wrong attempt and a right one
	Control       []any
	Starters      map[string]string // the file that new check writes, by language
}

type fourthReleaseStore struct {
	Class        releasedClass
	Deleted      string // the token of a learner in a deleted class
	Erased, Lost struct{ Token, Receipt string }
	Room         struct {
		releasedRoom
		Votes [][]string // each is a poll, and right, wrong or open
		Tally any
	}
}

func (stored fourthReleaseStore) checkClasses(t *testing.T, s *testServer) {
	stored.Class.expectRows(t, s, stored.Class.CSV)
	classwork(t, s, 410, "report", fields{"token": stored.Deleted, "saved": fields{}})
	classwork(t, s, 404, "report", fields{"token": "BCDFGH" + stored.Deleted[6:], "saved": fields{}})
}

// votes returns the room's first votes, sorted. Each is a poll, and right, wrong or open.
func (r releasedRoom) votes(t *testing.T, s *testServer) [][]string {
	text := s.expect(t, 200, "/en/room/"+r.Code+"/answers.csv", r.cookie(), "")
	rows, err := csv.NewReader(strings.NewReader(strings.TrimPrefix(text, "\ufeff"))).ReadAll()
	mustSucceed(t, err)
	poll, first, right := slices.Index(rows[0], "poll"), slices.Index(rows[0], "first"), slices.Index(rows[0], "right")
	var votes [][]string
	for _, row := range rows[1:] {
		switch {
		case row[first] == "":
		case row[right] == "":
			votes = append(votes, []string{row[poll], "open"})
		case row[first] == row[right]:
			votes = append(votes, []string{row[poll], "right"})
		default:
			votes = append(votes, []string{row[poll], "wrong"})
		}
	}
	slices.SortFunc(votes, slices.Compare)
	return votes
}

func (stored fourthReleaseStore) checkRoom(t *testing.T, s *testServer) {
	room, path := stored.Room, "/en/room/"+stored.Room.Code
	if votes := room.votes(t, s); !slices.EqualFunc(votes, room.Votes, slices.Equal) {
		t.Errorf("the room has the votes %v, want %v", votes, room.Votes)
	}
	if _, got := s.callJSON(t, path+"/task?name="+rotaExercise, room.cookie(), nil); !keepsShape(room.Tally, got["tally"]) {
		t.Errorf("the exercise has the tally %v, want %v", got["tally"], room.Tally)
	}
}

// checkNewLearner joins the class with Aina's browser storage, and attempts both tasks.
func (held fourthReleaseData) checkNewLearner(t *testing.T, s *testServer) {
	class := held.SQLite.Class
	_, joined := s.callJSON(t, "/en/classwork/join", "", fields{"code": class.Code, "nickname": "Twin"})
	token := joined["token"]
	solution := string(releasedFile(t, fourthRelease+"data/lessons/code/rota/solution.mjs")) + "// Mine\n"
	classwork(t, s, 200, "report", fields{"token": token, "saved": releasedJSON[fields](t, fourthRelease+"local-storage.json")})
	classwork(t, s, 200, "attempt", fields{"token": token, "task": rotaExercise, "source": solution})

	class.CSV["Twin"] = maps.Clone(class.CSV["Aina"])
	for _, attempt := range []struct{ link, want string }{{held.Challenge.Del, "failing"}, {held.Challenge.Delex, "passed"}} {
		classwork(t, s, 200, "attempt", fields{"token": token, "task": rotaChallenge, "link": attempt.link})
		class.CSV["Twin"]["challenge "+rotaChallenge] = attempt.want
		class.expectRows(t, s, class.CSV)
	}
}

func TestReleasedE2e7223Data(t *testing.T) {
	t.Setenv("LOCKSTEP_DEMOS", "true")
	held := releasedJSON[fourthReleaseData](t, fourthRelease+"held.json")
	s := serveReleasedSQLite(t, fourthRelease, "roster")
	checkReleasedRoutes(t, s, fourthRelease, "{room}", held.SQLite.Room.Code)
	checkReleasedLinks(t, s, releasedJSON[[]releasedRun](t, fourthRelease+"runs.json"))
	held.SQLite.checkClasses(t, s)
	held.SQLite.checkRoom(t, s)
	held.checkNewLearner(t, s)

	page := s.get(t, "en/lesson/rota")
	for _, part := range []string{"The night rota", "ROTA_LOCK_KEY", "Release only your own lock"} {
		if !strings.Contains(page, part) {
			t.Errorf("the author's lesson lacks %s", part)
		}
	}
	_, reply := s.callJSON(t, "/en/control/rota/reads", "", nil)
	if got, _ := reply["positions"].([]any); !slices.EqualFunc(held.Control, got, keepsShape) {
		t.Errorf("the slider has the positions %v, want %v", got, held.Control)
	}
}

func TestReleasedE2e7223Commands(t *testing.T) {
	t.Parallel()
	dir := releasedCopy(t, fourthRelease)
	mustRun(t, "lint", filepath.Join(dir, "data"))
	for _, check := range releasedJSON[[]releasedCheck](t, fourthRelease+"checks.json") {
		if !check.needsPython() {
			check.repeat(t, dir)
		}
	}

	for language, want := range releasedJSON[fourthReleaseData](t, fourthRelease+"held.json").Starters {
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
