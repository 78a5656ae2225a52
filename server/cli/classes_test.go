package cli

import (
	"encoding/csv"
	"net/url"
	"os"
	"strings"
	"testing"
)

const (
	classExercise = "releasing-safely/write-release"
	classClaim    = "lockstep.lesson.releasing-safely.challenge.write-release"
)

type taughtClass struct{ code, cookie string }

func (c taughtClass) path(rest string) string { return "/en/class/" + c.code + "/" + rest }

func createClass(t *testing.T, s *testServer, form string) taughtClass {
	t.Helper()
	cookie := s.Submit(t, "/en/class", form, "lockstep-class-")
	return taughtClass{strings.TrimPrefix(cookie.Name, "lockstep-class-"), cookie.Name + "=" + cookie.Value}
}

type fields = map[string]any

func (c taughtClass) join(t *testing.T, s *testServer, nickname string) string {
	t.Helper()
	return classwork(t, s, 200, "join", fields{"code": strings.ToLower(c.code), "nickname": nickname}).Token
}

// wantColumn compares a column of the CSV, given as NICKNAME=VALUE pairs.
func (c taughtClass) wantColumn(t *testing.T, s *testServer, name, want string) {
	t.Helper()
	rows, err := csv.NewReader(strings.NewReader(s.Expect(t, 200, c.path("results.csv"), c.cookie, ""))).ReadAll()
	mustSucceed(t, err)
	var got []string
	for i, header := range rows[0] {
		for _, row := range rows[1:] {
			if header == name {
				got = append(got, row[0]+"="+row[i])
			}
		}
	}
	if strings.Join(got, " ") != want {
		t.Errorf("column %q is %q, want %q", name, got, want)
	}
}

// exerciseFile returns the starter or the solution of classExercise.
func exerciseFile(t *testing.T, name string) string {
	source, err := os.ReadFile("../../lessons/code/exercises/release/" + name + ".mjs")
	mustSucceed(t, err)
	return string(source)
}

func TestClassOnSQLite(t *testing.T) {
	s := serve(t, "--data", t.TempDir())
	testClassAndRoom(t, s, s)
}

func testClassAndRoom(t *testing.T, a, b *testServer) {
	t.Run("class", func(t *testing.T) { testClass(t, a, b) })
	t.Run("votes", func(t *testing.T) { testClassVotes(t, a, b) })
	t.Run("room", func(t *testing.T) { testRoomTasks(t, a, b) })
	t.Run("invitation", func(t *testing.T) { testInvitation(t, a, b) })
}

// testClass tests a class with the instructor on server a and the learners on server b.
func testClass(t *testing.T, a, b *testServer) {
	class, other := createClass(t, a, "title="+url.QueryEscape("Locks <b>101</b>")), createClass(t, a, "title=Other")
	wantContains(t, b.Get(t, "en/class/"+class.code), "Locks &lt;b&gt;101")
	ali, mei, raj := class.join(t, b, "Ali"), class.join(t, b, " Mei\u202e "), class.join(t, b, "=raj")
	for nickname, status := range map[string]int{"ALI": 409, " ": 400, strings.Repeat("名", 41): 400} {
		classwork(t, b, status, "join", fields{"code": class.code, "nickname": nickname})
	}

	solution := exerciseFile(t, "solution")
	classwork(t, b, 200, "attempt", fields{"token": ali, "task": classExercise, "source": solution + "// mine"})
	classwork(t, b, 200, "attempt", fields{"token": ali, "task": classExercise, "source": "("}) // a failed attempt does not undo a pass
	classwork(t, b, 200, "attempt", fields{"token": mei, "task": classExercise, "source": exerciseFile(t, "starter"), "passed": true})
	classwork(t, b, 400, "attempt", fields{"token": mei, "task": classExercise, "source": solution})
	classwork(t, b, 400, "attempt", fields{"token": mei, "task": "no/such", "source": "work()"})
	claim := fields{classClaim: "passed", "lockstep.lesson.releasing-safely.done": "yes"}
	reply := classwork(t, b, 200, "report", fields{"token": raj, "saved": claim, "grades": fields{classExercise: fields{"passed": true}}})
	if strings.Join(reply.Ungraded, " ") != classExercise {
		t.Errorf("ungraded = %q", reply.Ungraded)
	}
	class.wantColumn(t, a, "exercise "+classExercise, "'=raj=self-reported Ali=passed Mei=failing")
	class.wantColumn(t, a, "lesson releasing-safely completed (self-reported)", "'=raj=yes Ali=no Mei=no")
	wantContains(t, a.Expect(t, 200, class.path("table"), class.cookie, ""), "<td><b>1</b></td>", `data-name="Ali" data-exercises="1"`, "1 fails “")

	name, _, _ := strings.Cut(class.cookie, "=")
	_, otherKey, _ := strings.Cut(other.cookie, "=")
	for _, cookie := range []string{"", name + "=", other.cookie, name + "=" + otherKey, name + "=" + ali} {
		for path, form := range map[string]string{"table": "", "results.csv": "", "table?": "do=delete"} {
			if page := b.Expect(t, 403, class.path(path), cookie, form); strings.Contains(page, "=raj") {
				t.Errorf("%s shows a learner to the cookie %q", path, cookie)
			}
		}
	}

	classwork(t, b, 200, "leave", fields{"token": mei})
	classwork(t, b, 410, "report", fields{"token": mei, "saved": claim})
	class.join(t, b, "Mei")
	class.wantColumn(t, a, "exercise "+classExercise, "'=raj=self-reported Ali=passed Mei=")
	a.Expect(t, 303, class.path("table"), class.cookie, "do=delete")
	classwork(t, b, 410, "report", fields{"token": ali})
	b.Expect(t, 404, "/en/class/"+class.code, "", "")
}

func TestCreatingAClassNeedsTheTokenAndSpace(t *testing.T) {
	s := serve(t, "--instructor-token", "sesame", "--max-classes", "1")
	for _, form := range []string{"title=A", "title=A&token=wrong"} {
		wantContains(t, s.Expect(t, 403, "/en/class", "", form), "Incorrect instructor token", `value="A"`)
	}
	wantContains(t, s.Expect(t, 400, "/en/class", "", "title=+&token=sesame"), "1 to 80 characters")
	createClass(t, s, "title=A&token=sesame")
	wantContains(t, s.Expect(t, 409, "/en/class", "", "title=B&token=sesame"), "reached its limit")
}
