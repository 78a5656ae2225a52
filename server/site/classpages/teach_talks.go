package classpages

import (
	"net/http"
	"net/url"
	"slices"

	"lockstep/server/classroom/room"
	"lockstep/server/course/lesson"
	"lockstep/server/course/talks"
	"lockstep/server/site"
)

// privateTalks guards the instructor's own talks. A talk's page has the speaker's notes and the answers to
// its polls, so learners get only the slides, in a room. Built-in talks are public.
type privateTalks struct {
	course *lesson.Course
	talks  []*talks.Talk
	gate   *instructorGate
	forms  *joinForms
}

func newPrivateTalks(c *site.Config, layout *site.PageLayout, errors *site.ErrorPages) *privateTalks {
	return &privateTalks{
		course: c.Course,
		talks:  c.Talks,
		gate:   newInstructorGate(c),
		forms:  &joinForms{layout: layout, errors: errors},
	}
}

// IsPrivate reports whether l, which may be nil, is a private talk. A file that the playground plays as its
// rounds is public.
func (p *privateTalks) IsPrivate(l *lesson.Lesson) bool {
	if l == nil || l.Talk == nil || l.IsRounds {
		return false
	}
	talk := talks.Find(p.talks, l.Talk.ID)
	replacesBuiltIn := talk != nil && talk.HasLesson(l.Slug) && !talk.BuiltIn
	return l.Custom || replacesBuiltIn
}

// isPrivateFile reports whether a slug names a private talk.
func (p *privateTalks) isPrivateFile(lang, slug string) bool {
	l, _ := p.course.Lesson(lang, slug)
	return p.IsPrivate(l)
}

// refuses reports whether the server shows a lesson to nobody. It must not grade that lesson either,
// because anybody can create a class there, and a score would give away the right answer.
func (p *privateTalks) refuses(l *lesson.Lesson) bool {
	return p.IsPrivate(l) && p.gate.refusesPrivateTalks()
}

// revealedBy reports whether a new room would show a private talk to its presenter. The room has the given
// scenes, and opens with the talk talkID, if that is not empty. A talk in talks.yaml has only public scenes,
// but notes of its own.
func (p *privateTalks) revealedBy(lang, talkID string, scenes []room.Scene) bool {
	if talk := talks.Find(p.talks, talkID); talk != nil && !talk.BuiltIn {
		return true
	}
	return slices.ContainsFunc(scenes, func(s room.Scene) bool { return p.isPrivateFile(lang, s.Lesson) })
}

// showsNotesOf reports whether a room's presenter may read a talk's notes on the slides of public lessons.
// Where anybody can open a room on those lessons, that holds only for a built-in talk.
func (p *privateTalks) showsNotesOf(talk *talks.Talk) bool {
	return talk.BuiltIn || !p.gate.refusesPrivateTalks()
}

// TakesToken reports whether a talk's page accepts a form with the instructor token.
func (p *privateTalks) TakesToken() bool { return p.gate.hasToken() }

// Guard passes a request to next if it may see a lesson, and otherwise responds with the refusal.
func (p *privateTalks) Guard(w http.ResponseWriter, r *http.Request, slug string, next http.Handler) {
	if !p.isPrivateFile(site.LangOf(r), slug) {
		next.ServeHTTP(w, r)
		return
	}

	r.Body = http.MaxBytesReader(w, r.Body, maxKeyForm)
	r.ParseForm() // an unreadable form has no token
	_, err := p.gate.admitToTalk(w, r)
	switch {
	case err != nil:
		p.forms.serveRefusal(w, r, err, instructorPage{target: "lesson/" + slug, phrase: "site.teach.private"})
	case r.Method == http.MethodPost:
		site.SeeOther(w, url.PathEscape(slug)) // or the browser's history would keep the form, and could send it again
	default:
		next.ServeHTTP(unstoredResponse{w}, r)
	}
}

// An unstoredResponse keeps browsers from storing it, whatever its handler allows. Back shows a stored
// response without asking the server.
type unstoredResponse struct{ http.ResponseWriter }

func (w unstoredResponse) WriteHeader(status int) {
	w.Header().Set("Cache-Control", "no-store")
	w.ResponseWriter.WriteHeader(status)
}

func (w unstoredResponse) Write(b []byte) (int, error) {
	w.Header().Set("Cache-Control", "no-store") // the first write sends the header, if nothing has yet
	return w.ResponseWriter.Write(b)
}
