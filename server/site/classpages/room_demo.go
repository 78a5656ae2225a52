package classpages

import (
	"errors"
	"log/slog"
	"net/http"
	"slices"
	"strings"

	"lockstep/server/classroom/gradebook"
	"lockstep/server/classroom/room"
	"lockstep/server/classroom/teachmode"
	"lockstep/server/connections/clientaddr"
	"lockstep/server/course/deck"
	"lockstep/server/course/demolist"
	"lockstep/server/course/lesson"
	"lockstep/server/live/livepage"
	"lockstep/sim/scenario"
	"lockstep/web/text/phrase"
)

// demoKeyCookie holds the host's key until the browser closes.
const demoKeyCookie = "lockstep-demos"

// roomDemos lets a presenter who has the host's key start and stop live demos.
type roomDemos struct {
	host    *livepage.Host
	laptop  *teachmode.Laptop // nil except under lockstep teach, where a ticket brings the key
	loader  *roomLoader
	course  *lesson.Course
	library *scenario.Library
	phrases map[string]phrase.Catalog
	log     *slog.Logger
}

// ProjectsStandaloneDemo reports whether the page is the one that the link of demo --web opens.
func (r *roomView) ProjectsStandaloneDemo() bool {
	return r.Owner && r.IsProjector() && r.IsPinnedToDemo() && livepage.Kind(r.Live.Kind).IsDemo()
}

// LiveIntro says what the room's live system is, until the first step.
func (d *roomData) LiveIntro() string {
	live := d.Room.Live
	return livepage.SayOfDemo(d.Phrases, live.Simulated, "livepage.intro."+live.Kind)
}

// LiveNotesLead returns the sentence before a talk's notes on the running demo, or "" for a sandbox. Those
// notes also serve its earlier run, so they cannot say which servers the class sees.
func (d *roomData) LiveNotesLead() string {
	live := d.Room.Live
	if !livepage.Kind(live.Kind).IsDemo() {
		return ""
	}
	return livepage.SayOfDemo(d.Phrases, live.Simulated, "demo.lead.live")
}

// demoMenu is the presenter's list of live demos.
type demoMenu struct {
	Names     []string
	NeedsKey  bool
	ByTicket  bool // the key cannot be typed
	Simulated bool // the scripted demos would run on simulated servers
}

func (d *roomDemos) register(mux *http.ServeMux) {
	for _, lang := range phrase.Languages {
		at := "/" + lang + "/room/{code}"
		mux.HandleFunc("POST "+at+"/demo", d.loader.withRoom(d.serveCommand))
		mux.HandleFunc("GET "+at+"/live/{action}", d.loader.withRoom(d.serveControl))
		mux.HandleFunc("POST "+at+"/live/{action}", d.loader.withRoom(d.serveControl))
	}
}

// menu returns the demos for a page of the room's owner.
func (d *roomDemos) menu(v *roomRequest) *demoMenu {
	return &demoMenu{Names: demolist.Names(), NeedsKey: !d.hasKey(v.r), ByTicket: d.laptop != nil, Simulated: d.host.Simulates()}
}

func (d *roomDemos) hasKey(r *http.Request) bool {
	if d.laptop != nil {
		return d.laptop.Admits(r, demoKeyOf(r))
	}
	return d.host.Accepts(demoKeyOf(r))
}

// keyRefusal tells a presenter without the key how to get it.
func (d *roomDemos) keyRefusal() room.Refusal {
	if d.laptop != nil {
		return "demo-ticket"
	}
	return "demo-key"
}

func demoKeyOf(r *http.Request) string {
	if c, err := r.Cookie(demoKeyCookie); err == nil {
		return c.Value
	}
	return ""
}

func setDemoKey(w http.ResponseWriter, r *http.Request, key string) {
	http.SetCookie(w, &http.Cookie{
		Name:     demoKeyCookie,
		Value:    key,
		Path:     "/",
		HttpOnly: true,
		Secure:   clientaddr.Secure(r),
		SameSite: http.SameSiteStrictMode,
	})
}

// serveCommand stores or checks the host's key, or starts the named demo, or returns to the
// lesson. If it fails, the body is NAME, and the page shows the phrase room.refused.NAME.
func (d *roomDemos) serveCommand(v *roomRequest) {
	v.r.Body = http.MaxBytesReader(v.w, v.r.Body, maxKeyForm)
	status, refusal := d.runCommand(v, v.r.PostFormValue("do"))
	if refusal != "" {
		http.Error(v.w, string(refusal), status)
		return
	}
	v.w.WriteHeader(status)
}

// runCommand returns an HTTP status, and the refusal if the command failed.
func (d *roomDemos) runCommand(v *roomRequest, command string) (int, room.Refusal) {
	if !v.owner {
		return http.StatusForbidden, room.NotOwner
	}
	if !v.ended.IsZero() {
		return http.StatusConflict, room.RoomEnded
	}

	switch command {
	case "check":
		return d.checkKey(v)
	case "key":
		return d.storeKey(v)
	case "start":
		return d.start(v)
	case "stop":
		d.host.Stop(v.code)
		return http.StatusNoContent, ""
	}
	return http.StatusBadRequest, room.Unknown
}

func (d *roomDemos) checkKey(v *roomRequest) (int, room.Refusal) {
	if !d.hasKey(v.r) {
		return http.StatusForbidden, d.keyRefusal()
	}
	return http.StatusNoContent, ""
}

// storeKey puts the key that the presenter typed into a cookie, if the host accepts it.
func (d *roomDemos) storeKey(v *roomRequest) (int, room.Refusal) {
	if d.laptop != nil { // a ticket brings the key, so it cannot be typed
		return d.checkKey(v)
	}

	key := strings.ToUpper(strings.TrimSpace(v.r.PostFormValue("key")))
	if !d.host.Accepts(key) {
		return http.StatusForbidden, "demo-wrong-key"
	}
	setDemoKey(v.w, v.r, key)
	return http.StatusNoContent, ""
}

func (d *roomDemos) start(v *roomRequest) (int, room.Refusal) {
	demo, ok := demolist.Find(v.r.PostFormValue("name"))
	switch {
	case !d.hasKey(v.r):
		return http.StatusForbidden, d.keyRefusal()
	case !ok:
		return http.StatusBadRequest, room.Unknown
	}

	poll := livepage.Poll{Off: d.turnsPollOff(v, demo), Saved: d.savedAnswer(v, demo)}
	err := d.host.Start(livepage.Request{Room: v.code, Demo: demo, Poll: poll, Library: d.library, Catalogs: d.phrases})
	switch {
	case errors.Is(err, livepage.ErrBusy):
		return http.StatusConflict, "demo-busy"
	case errors.Is(err, room.RoomEnded):
		return http.StatusConflict, room.RoomEnded
	case err != nil:
		d.log.Error("site: cannot start demo", "demo", demo.Name, "err", err)
		return http.StatusInternalServerError, "demo-failed"
	}
	d.log.Info("site: demo started", "demo", demo.Name, "room", v.code.Redacted())
	return http.StatusNoContent, ""
}

// turnsPollOff reports whether the room's talk places a demo without its poll.
func (d *roomDemos) turnsPollOff(v *roomRequest, demo demolist.Demo) bool {
	l, ok := d.course.Lesson(v.roomLang, v.lesson())
	return ok && slices.ContainsFunc(l.Slides.Deck, func(s deck.Slide) bool { return s.ID == deck.DemoPrefix+demo.Name && s.NoPoll })
}

// savedAnswer returns where a vote on the demo's prediction is saved in the voter's progress.
// That is the room's own talk, or its lesson if that offers the demo, or else the first lesson that
// does. It returns nil if no lesson offers the demo.
func (d *roomDemos) savedAnswer(v *roomRequest, demo demolist.Demo) *room.SavedAnswer {
	homes := d.course.Lessons(v.lang)
	if own, ok := d.course.Lesson(v.lang, v.lesson()); ok {
		inCourse := slices.ContainsFunc(homes, func(l *lesson.Lesson) bool { return l.Slug == own.Slug })
		if own.Talk != nil || inCourse {
			homes = append([]*lesson.Lesson{own}, homes...)
		}
	}

	for _, l := range homes {
		if id := gradebook.DemoQuestionID(l, demo); id != "" {
			return &room.SavedAnswer{
				Lesson:   l.Slug,
				Question: id,
				Edition:  demo.Prediction,
				Values:   []string{"0", "1"},
				Required: requiredQuestions(l),
			}
		}
	}
	return nil
}

// serveControl passes a request to the controls of the room's demo.
func (d *roomDemos) serveControl(v *roomRequest) {
	if !d.host.Serve(v.w, v.r, v.code, v.lang, v.r.PathValue("action")) {
		http.Error(v.w, d.phrases[v.lang].Say("livepage.not-running"), http.StatusNotFound)
	}
}
