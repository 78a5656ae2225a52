package livepage

import (
	"context"
	"errors"
	"html/template"
	"net/http"
	"sync"
	"sync/atomic"

	"lockstep/server/internal/course/livedemo"
	"lockstep/server/room"
	"lockstep/server/rooms"
	"lockstep/web/phrase"
)

const (
	maxCommandBytes = 16 << 10
	maxUploadBytes  = 256 << 20

	// unavailableHeader marks the reply to an [ErrUnavailable], which a page does not show.
	unavailableHeader = "Lockstep-Unavailable"

	entryPolicy = "default-src 'none'; script-src 'self'; img-src data:; connect-src 'self'; base-uri 'none'; frame-ancestors 'none'"
)

// roomSession streams a source to a room, and serves the source's controls.
type roomSession struct {
	rooms    *rooms.Rooms
	code     room.Code
	catalogs map[string]phrase.Catalog

	current     atomic.Pointer[Source]
	restarting  atomic.Bool
	firstChange livedemo.Change // of the source that the room started with

	stream   *rooms.Stream
	playhead atomic.Pointer[playhead]
	asked    string // the ID of the prediction that the room can ask, or ""
	graded   bool   // used only by the broadcast goroutine

	mu          sync.Mutex
	conclusions map[string]cachedConclusion // by language
}

func (r *roomSession) source() *Source { return r.current.Load() }

// start shows the source in the room until ctx or the stream ends. The source's feed must have
// its Start event. The room can ask the source's prediction, if poll allows it.
func (r *roomSession) start(ctx context.Context, source Source, demo room.Demo, poll Poll) (err error) {
	r.current.Store(&source)
	r.firstChange = source.Change
	demo.Kind = string(r.source().Kind)
	if p := r.source().Prediction; p != nil && !poll.Off {
		r.asked = p.ID
		question, options := livedemo.Ask(p.ID)
		demo.Question = &room.Question{ID: p.ID, Predict: true, Ask: r.translate(question), Right: -1, Saved: poll.Saved}
		for _, key := range options {
			demo.Question.Options = append(demo.Question.Options, r.translate(key))
		}
	}
	if r.stream, err = r.rooms.ShowDemo(ctx, r.code, demo); err != nil {
		return err
	}
	r.conclusions = make(map[string]cachedConclusion)
	r.showSource()
	go r.broadcast(ctx)
	return nil
}

// prediction returns the source's prediction, if it is the one that the room can ask. A variant may
// have replaced the source that the room started with.
func (r *roomSession) prediction() *Prediction {
	if p := r.source().Prediction; p != nil && p.ID == r.asked {
		return p
	}
	return nil
}

func (r *roomSession) translate(key string) room.Text {
	t := make(room.Text)
	for lang, say := range r.catalogs {
		t[lang] = template.HTMLEscapeString(say.Say(key))
	}
	return t
}

// role is the level of access that a request has.
type role int

const (
	stranger role = iota
	viewer
	driver // the participant who has control of the room
	owner
)

// call is a request to one of the source's routes.
type call struct {
	*http.Request
	w    http.ResponseWriter
	lang string
	say  phrase.Catalog
	role role
}

// action is a route of a source, and the role that it requires.
type action struct {
	least role
	serve func(call) error
}

// actions returns the source's routes, keyed by their method and last path segment.
func (r *roomSession) actions() map[[2]string]action {
	all := map[[2]string]action{
		{"GET", "frame"}:    {viewer, r.serveFrame},
		{"GET", "menu"}:     {driver, r.serveMenu},
		{"POST", "command"}: {driver, r.serveCommand},
		{"POST", "seek"}:    {driver, r.serveSeek},
	}
	if r.source().Save != nil {
		all[[2]string{"GET", "recording"}] = action{owner, r.serveSave}
	}
	if r.source().Open != nil {
		all[[2]string{"POST", "recording"}] = action{owner, r.serveOpen}
	}
	return all
}

// perform serves an action to a request that has the given role.
func (r *roomSession) perform(a action, w http.ResponseWriter, request *http.Request, lang string, role role) {
	c := call{request, w, lang, r.catalogs[lang], role}
	w.Header().Set("Cache-Control", "no-store")
	w.Header().Set("Content-Security-Policy", entryPolicy)
	w.Header().Set("X-Content-Type-Options", "nosniff")
	if c.role < a.least {
		http.Error(w, c.say.Say("livepage.forbidden"), http.StatusForbidden)
	} else if err := a.serve(c); err != nil {
		if errors.Is(err, ErrUnavailable) {
			w.Header().Set(unavailableHeader, "true")
		}
		http.Error(w, err.Error(), http.StatusBadRequest)
	}
}

// cookieRole returns the role that the room's cookies give a request.
func (r *roomSession) cookieRole(request *http.Request) role {
	if new(http.CrossOriginProtection).Check(request) != nil {
		return stranger
	}
	switch in, err := r.rooms.Find(request, string(r.code)); {
	case err != nil:
	case in.OwnedBy(request):
		return owner
	case in.DrivenBy(request):
		return driver
	}
	return stranger
}

func (c call) writeHTML(name string, data any) error {
	c.w.Header().Set("Content-Type", "text/html; charset=utf-8")
	return templates().ExecuteTemplate(c.w, name, data)
}
