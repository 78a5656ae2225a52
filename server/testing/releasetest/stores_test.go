package releasetest

import (
	"database/sql"
	"encoding/json"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"lockstep/server/checker/sandbox/cluster"
	"lockstep/server/cli"
	"lockstep/server/connections/redisconn/redistest"
	"lockstep/server/live/livepage"
	"lockstep/server/testing/testenv"
	"lockstep/sim/run"
	"lockstep/web/text/phrase"
)

// This file has the checks that the releases since 64b5267 share.

func releasedJSON[T any](t *testing.T, name string) (value T) {
	t.Helper()
	mustSucceed(t, json.Unmarshal(File(t, name), &value))
	return value
}

// releasedCopy returns a folder with a copy of a release's files. Scripts that are not valid
// by themselves are stored as .txt, and get their original names back.
func releasedCopy(t *testing.T, release string) string {
	dir := filepath.Join(t.TempDir(), "release")
	mustSucceed(t, os.CopyFS(dir, os.DirFS(released+release)))
	scripts, err := filepath.Glob(filepath.Join(dir, "programs", "*.js.txt"))
	mustSucceed(t, err)
	for _, script := range scripts {
		mustSucceed(t, os.Rename(script, strings.TrimSuffix(script, ".txt")))
	}
	return dir
}

func serveReleasedSQLite(t *testing.T, release string, tables ...string) *testServer {
	return serveReleased(t, renewedData(t, release, tables...))
}

// serveReleased serves a release's data folder. If that has an instructor's own talks, which need a token, the
// requests are an instructor's.
func serveReleased(t *testing.T, data string, args ...string) *testServer {
	if _, err := os.Stat(filepath.Join(data, "lessons", "talks.yaml")); err != nil {
		return serveWithoutExpiry(t, data, args...)
	}
	return serveWithoutExpiry(t, data, append(args, "--instructor-token", "sesame")...).EnterToken(t, "sesame")
}

// renewedData returns a copy of a release's data folder, after renewing the rows of the given
// tables, which would otherwise have expired.
func renewedData(t *testing.T, release string, tables ...string) string {
	dir := filepath.Join(releasedCopy(t, release), "data")
	db, err := sql.Open("sqlite", filepath.Join(dir, "lockstep.db"))
	mustSucceed(t, err)
	for _, table := range tables {
		_, err := db.Exec("UPDATE "+table+" SET expires = ?", time.Now().Add(time.Hour).UnixMilli())
		mustSucceed(t, err)
	}
	mustSucceed(t, db.Close())
	return dir
}

// renewReleasedKeys sets the expiry of every profile and roster, given in milliseconds and as text.
const renewReleasedKeys = `
for _, index in ipairs({'profiles', 'rosters:class', 'rosters:room', 'rosters:marker'}) do
  for _, id in ipairs(redis.call('ZRANGE', 'lockstep:' .. index, 0, -1)) do
    redis.call('ZADD', 'lockstep:' .. index, ARGV[1], id)
    if index == 'profiles' then
      redis.call('HSET', 'lockstep:profile:' .. id, 'expires', ARGV[1])
    else
      local key = 'lockstep:roster:' .. id
      local roster = redis.call('HGET', key, 'roster'):gsub('"expires":"[^"]*"', '"expires":"' .. ARGV[2] .. '"')
      redis.call('HSET', key, 'roster', roster)
    end
  end
end
return 1`

// serveReleasedRedis serves a copy of a release's Redis snapshot, with the release's lessons.
func serveReleasedRedis(t *testing.T, release string) *testServer {
	dir := releasedCopy(t, release)
	mustSucceed(t, os.Remove(filepath.Join(dir, "data", "lockstep.db")))
	server := redistest.Start(t, "dir", dir, "dbfilename", "redis.rdb")
	mustSucceed(t, server.Admin(t).ConfigSet(t.Context(), "appendonly", "yes").Err()) // at the start, it would ignore the snapshot
	expires := time.Now().Add(time.Hour).UTC()
	mustSucceed(t, server.Admin(t).Eval(t.Context(), renewReleasedKeys, nil, expires.UnixMilli(), expires.Format(time.RFC3339)).Err())
	s := serveReleased(t, filepath.Join(dir, "data"), "--redis", server.URL())
	s.WaitUntilReady(t)
	return s
}

// storedData holds the credentials and expected replies for one released store.
type storedData struct {
	Token string
	Room  struct {
		HeldRoom
		Told    any
		Answers []string
		Tally   any
	}
	Class releasedClass
}

type progressEntries struct {
	Entries map[string]struct{ Versions []struct{ Value string } }
}

func checkStoredData(t *testing.T, s *testServer, release string, stored storedData) {
	room, path := stored.Room, "/en/room/"+stored.Room.Code
	csv := strings.NewReplacer("\ufeff", "", "\r", "").Replace(s.Expect(t, 200, path+"/answers.csv", room.Cookie(), ""))
	if want := strings.Join(room.Answers, "\n") + "\n"; csv != want {
		t.Errorf("the room exports\n%s\nwant\n%s", csv, want)
	}
	s.Expect(t, 200, path, "", "")
	if frames := s.RoomCommand(t, room.Code, room.person(1), `{"n":1,"do":"lost"}`); !jsonSubset(room.Told, frames) {
		t.Errorf("a returning viewer gets %v, want %v", frames, room.Told)
	}
	if frames := s.RoomCommand(t, room.Code, room.person(4), `{"n":1,"do":"vote","poll":"q2","round":1,"choice":0}`); frames["ack"] == nil {
		t.Errorf("the open poll refuses a vote: %v", frames)
	}
	checkSyncedProfile(t, s, stored.Token, releasedJSON[progressEntries](t, release+"/lockstep-progress.json"))
}

func syncedProfile(t *testing.T, s *testServer, token string) (got progressEntries) {
	request, err := http.NewRequest("POST", s.URL+"progress/sync", strings.NewReader("{}"))
	mustSucceed(t, err)
	request.Header.Set("Lockstep-Sync-Token", token)
	response, err := http.DefaultClient.Do(request)
	mustSucceed(t, err)
	defer response.Body.Close()
	mustSucceed(t, json.NewDecoder(response.Body).Decode(&got))
	return got
}

func checkSyncedProfile(t *testing.T, s *testServer, token string, want progressEntries) {
	if got := syncedProfile(t, s, token); len(want.Entries) == 0 || !reflect.DeepEqual(got, want) {
		t.Errorf("the synced profile is %v, want %v", got, want)
	}
}

// checkReleasedRoutes requests each route in the languages of its turn. Codes replace placeholders in the routes.
func checkReleasedRoutes(t *testing.T, s *testServer, release string, codes ...string) {
	for i, row := range releasedTable(t, release+"/routes.tsv")[1:] {
		if len(row) == 2 { // the table has no column for the method
			row = slices.Insert(row, 0, "GET")
		}
		status, err := strconv.Atoi(row[2])
		mustSucceed(t, err)
		paths := make(map[string]bool)
		for _, lang := range testenv.InTurn(phrase.Languages[:], i) {
			paths[strings.NewReplacer(append([]string{"{lang}", lang}, codes...)...).Replace(row[1])] = true
		}
		for path := range paths {
			s.Expect(t, status, path, "", map[string]string{"POST": "?"}[row[0]])
		}
	}
}

// releasedCommand runs a command on the files in dir, and returns its lines of JSON, with paths relative to dir.
func releasedCommand(t *testing.T, dir string, args []string, wantStatus int) (objects []any) {
	t.Helper()
	args = slices.Clone(args)
	for i, arg := range args {
		if strings.HasPrefix(arg, "programs/") {
			args[i] = filepath.Join(dir, arg)
		}
	}
	var out strings.Builder
	if status := cli.Run(t.Context(), args, &out, io.Discard); status != wantStatus {
		t.Errorf("lockstep %q: exit status %d, want %d", args, status, wantStatus)
	}
	return decodeJSONLines(t, strings.NewReplacer("file://"+dir+"/", "", dir+"/", "").Replace(out.String()))
}

func decodeJSONLines(t *testing.T, text string) (objects []any) {
	t.Helper()
	for decoder := json.NewDecoder(strings.NewReader(text)); decoder.More(); {
		var object any
		mustSucceed(t, decoder.Decode(&object))
		objects = append(objects, object)
	}
	return objects
}

// releasedOutput runs a command with the lessons in dir, and returns its first and last lines of JSON.
func releasedOutput(t *testing.T, dir, command string, args []string, wantStatus int) (first, last map[string]any) {
	t.Helper()
	args = slices.Concat([]string{command}, args, []string{"--format", "json", "--links", "--data", filepath.Join(dir, "data")})
	if objects := releasedCommand(t, dir, args, wantStatus); len(objects) > 0 {
		first, _ = objects[0].(map[string]any)
		last, _ = objects[len(objects)-1].(map[string]any)
	}
	return first, last
}

func editionOf(t *testing.T, link any) uint32 {
	t.Helper()
	text, _ := link.(string)
	r, err := run.Parse(text)
	mustSucceed(t, err)
	return r.Edition
}

// checkReleasedRuns repeats the lockstep run commands of a release whose files are in dir.
func checkReleasedRuns(t *testing.T, release, dir string) {
	corrected := correctedLinks(t)
	for _, want := range releasedJSON[[]releasedRun](t, release+"/runs.json") {
		if want.Args == nil || corrected[want.Link] {
			continue
		}
		start, end := releasedOutput(t, dir, "run", want.Args, want.Exit)
		if want.Link == "" {
			continue
		}
		// A name means the scenario's current edition. The released link keeps its own, and its hash.
		released := editionOf(t, want.Link)
		edited := released != 0 && released != editionOf(t, start["run"])
		if end["verdict"] != want.Outcome || !edited && end["hash"] != want.Hash {
			t.Errorf("run %q ends with %v, want %s and hash %s", want.Args, end, want.Outcome, want.Hash)
		}
	}
}

func TestReleasedRecordings(t *testing.T) {
	for _, name := range []string{"64b5267/sandbox.lockstep", "9c785f0/sandbox.lockstep", "e2e7223/check.lockstep"} {
		recording := strings.NewReader(string(File(t, name)))
		if err := cluster.Replay(t.Context(), recording, livepage.NewFeed()); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}
