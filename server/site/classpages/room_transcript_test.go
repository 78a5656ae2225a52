//go:build long

package classpages

import (
	"fmt"
	"net/url"
	"strings"
	"testing"

	"lockstep/server/course/lecture"
	"lockstep/server/site/sitetest"
	"lockstep/sim/testing/golden"
	"lockstep/sim/trace"
)

// newCourseRooms returns a site with rooms and the built-in course.
func newCourseRooms(t *testing.T) roomSite {
	c := newRoomSite(t, "").site.config
	c.Course, c.Library, c.Runs = sitetest.BuiltInCourse(t, c.Phrases)
	return roomSite{t, buildSite(t, c)}
}

// transcript says what the projector shows at first and after each press, with the default choice of slides.
func transcript(t *testing.T, page string) string {
	rows, steps := outlineIn(t, page)
	var lines strings.Builder
	for _, s := range steps {
		if _, folded := rows[s.Row]["data-folded"]; folded {
			continue
		}
		heading := rows[s.Row]["data-heading"]
		line := map[lecture.Kind]string{
			lecture.Slide:   heading + ": slide " + s.Row,
			lecture.Stop:    fmt.Sprintf("%s: at %g s", heading, float64(s.At)/float64(trace.Second)),
			lecture.Redlock: fmt.Sprintf("%s: step %d", heading, s.Number),
			lecture.Switch:  heading + ": with its switch flipped",
			lecture.Ask:     "Poll " + s.Poll + ": open",
			lecture.Close:   "Poll " + s.Poll + ": counted",
			lecture.Reveal:  "Poll " + s.Poll + ": revealed",
			lecture.Choice:  s.Challenge + ": waiting",
			lecture.Counts:  s.Challenge + ": counted",
			lecture.Result:  s.Challenge + ": solved",
			lecture.Ending:  "The ending",
		}
		line[lecture.Cure] = line[lecture.Stop]
		if line[s.Kind] == "" || s.Label == "" {
			t.Errorf("the step %+v has no picture or no label", s)
		}
		if s.Answers != "" {
			line[s.Kind] += ", with the answer"
		}
		fmt.Fprintln(&lines, line[s.Kind])
	}
	return lines.String()
}

// A browser test checks that the pages follow two of these transcripts.
func TestTranscripts(t *testing.T) {
	s := newCourseRooms(t)
	for _, slug := range []string{"locks-in-ten-minutes", "one-node-is-not-enough", "redlock-in-five-steps", "break-the-shop"} {
		code, key := s.open(url.Values{"lesson": {slug}})
		page := readBody(t, s.do("GET", "/en/room/"+code+"/drive", nil, key))
		golden.Compare(t, "testdata/transcripts/"+slug+".txt", transcript(t, page))
	}
}

func TestRoomsVisitWhatWasFoldedSinceItsRelease(t *testing.T) {
	s := newCourseRooms(t)
	for slug, visits := range map[string]map[string]bool{
		"check-up": {
			"check-up/review-votes": true, "check-up/five-steps": true, "check-up/review-validity": true, "check-up/six": false,
			"check-up/failover-ttl": true, "check-up/token-source": true, "check-up/payment-key": true,
		},
		"fencing": {"your-turn~text": false}, // only a remark for returning readers
	} {
		code, key := s.open(url.Values{"lesson": {slug}})
		rows, _ := outlineIn(t, readBody(t, s.do("GET", "/en/room/"+code+"/drive", nil, key)))
		for name, want := range visits {
			if _, folded := rows[name]["data-folded"]; rows[name] == nil || folded == want {
				t.Errorf("the row %s is %v, want it ticked: %t", name, rows[name], want)
			}
		}
	}
}

func TestAPollsCodeIsHighlighted(t *testing.T) {
	c := newCourseRooms(t).site.config
	content := &roomContent{course: c.Course, library: c.Library, phrases: c.Phrases, log: c.Log}
	topic, _ := content.topic("en", "", "", "check-up")
	withCode := 0
	for _, q := range topic.Questions {
		for lang, ask := range q.Ask {
			if _, code, ok := strings.Cut(ask, "quiz-code"); ok {
				if withCode++; !strings.Contains(code, "<span") {
					t.Errorf("%s is plain in %s", q.ID, lang)
				}
			}
		}
	}
	if withCode == 0 {
		t.Error("no poll has code")
	}
}
