package site

import (
	"context"
	"errors"
	"maps"
	"net/http"
	"net/netip"
	"net/url"
	"strconv"
	"strings"

	"lockstep/server/lesson"
	"lockstep/server/remote"
	"lockstep/server/room"
	"lockstep/server/rooms"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
)

// serveViewer serves the audience's page, which is the same for every viewer of a room.
func (s *Site) serveViewer(v *roomRequest) {
	if rooms.PersonID(v.r) == "" {
		http.SetCookie(v.w, rooms.NewPersonCookie(remote.Secure(v.r)))
	}
	s.serveSharedRoomPage(v, "view")
}

// serveScreen serves the projector's page. Only the owner's has controls.
func (s *Site) serveScreen(v *roomRequest) {
	if v.owner {
		s.serveOwnerPage(v, "screen")
		return
	}
	s.serveSharedRoomPage(v, "screen")
}

// serveSharedRoomPage serves a cached room page, which must hold nothing specific to the
// visitor.
func (s *Site) serveSharedRoomPage(v *roomRequest, role string) {
	host := s.layout.rootURL(v.r)
	key := strings.Join([]string{v.lang, "room", string(v.code), role, strconv.Itoa(v.index), strconv.Itoa(len(v.scenes)), host}, "/")
	if v.demo != nil {
		key += v.demo.ID
	}
	p, err := s.cache.get(v.r.Context(), key, func() (*page, error) {
		result, err := s.roomPage(v.r.Context(), v, role, host)
		if err != nil {
			return nil, err
		}
		return renderPage(s.roomTemplate, result)
	})
	if err != nil {
		s.serveRoomError(v, err)
		return
	}
	p.serve(v.w, v.r)
}

func (s *Site) serveRoomError(v *roomRequest, err error) {
	if v.r.Context().Err() != nil {
		return // the client has disconnected
	}
	s.config.Log.Error("site: cannot render room", "scenario", v.scene().Slug, "err", err)
	if errors.Is(err, scenario.ErrUnknown) || errors.Is(err, scenario.ErrOutdated) {
		export := s.layout.rootURL(v.r) + v.lang + "/room/" + string(v.code) + "/answers.csv"
		s.serveJoin(v.w, v.r, "", http.StatusGone, s.config.Phrases[v.lang].Say("room.scenario.missing", "address", export))
		return
	}
	s.errors.serve(v.w, v.r, http.StatusInternalServerError)
}

// serveOwnerPage serves an uncached room page with the owner's controls.
func (s *Site) serveOwnerPage(v *roomRequest, role string) {
	result, err := s.roomPage(v.r.Context(), v, role, s.layout.rootURL(v.r))
	if err != nil {
		s.serveRoomError(v, err)
		return
	}
	result.Room.Owner = true
	if demos := newRoomDemos(s.config); demos != nil {
		result.Room.Demos = demos.menu(v)
	}
	if role == "drive" {
		s.addPresenterControls(v, result)
	}
	serveUncached(v.w, s.roomTemplate, result, http.StatusOK)
}

// roomPage returns the public part of a room page: the current scene, and a template for
// each scene that the page may switch to.
func (s *Site) roomPage(ctx context.Context, v *roomRequest, role, host string) (*view, error) {
	page, err := s.scenePage(ctx, v, role)
	if err != nil {
		return nil, err
	}
	x := page.Room
	phrases := maps.Clone(s.config.Phrases[v.lang])
	maps.DeleteFunc(phrases, func(key, _ string) bool { return !strings.HasPrefix(key, "room.") })
	x.Phrases, x.Address, x.ShortURL, x.Loopback = phrases.Lines(), host+"r/"+x.Code, displayURL(host)+"/r", isLoopbackURL(host)
	for i := range v.scenes {
		x.Scenes = append(x.Scenes, roomScene{Index: i, Title: s.sceneTitle(v.lang, &v.scenes[i]), Now: i == v.index, Folded: s.sceneFolded(v.lang, &v.scenes[i])})
		if i == v.index {
			x.Templates = append(x.Templates, page)
			continue
		} else if v.demo != nil {
			continue // the page reloads when the room returns to its scenes
		}
		other := *v
		other.index = i
		// A scene that cannot be rendered is reported when the room reaches it.
		if scene, err := s.scenePage(ctx, &other, role); err == nil {
			x.Templates = append(x.Templates, scene)
		}
	}
	if err := ctx.Err(); err != nil {
		return nil, err // do not cache a page with missing templates
	}
	s.addLesson(v, page)
	x.QR, err = encodeQR(x.Address)
	return page, err
}

// scenePage returns the parts of a room page that depend on the scene v.index.
func (s *Site) scenePage(ctx context.Context, v *roomRequest, role string) (*view, error) {
	rest := "room/" + string(v.code)
	if role != "view" {
		rest += "/" + role
	}
	sceneRun, err := run.Parse(v.scene().Run)
	if err != nil {
		return nil, err
	}
	definition, err := s.config.Library.Resolve(sceneRun)
	if err != nil {
		return nil, err
	}
	page, err := s.stage.build(ctx, v.lang, stageSpec{scenario: definition, run: *sceneRun, start: &v.scene().Start}, rest)
	if err != nil {
		return nil, err
	}
	page.Stage.Title = s.sceneTitle(v.lang, v.scene())
	page.Title = page.Say("room.title", "code", v.code.Shown()) + " · " + page.Stage.Title + " · Lockstep"
	page.Canonical = ""
	up := strings.Repeat("../", strings.Count(rest, "/"))
	page.Room = &roomView{
		Code: string(v.code), Shown: v.code.Shown(), Role: role, Scene: v.index,
		Folded: s.sceneFolded(v.lang, v.scene()), Extra: v.scene().Offered,
		Socket: up + "../room/" + string(v.code) + "/ws", Own: up + playgroundPath(s.config.Library, v.scene()), Notice: upgradeNotice(s.config.Library, page.phrases, sceneRun),
	}
	if page.Room.Run = "run?scene="; role == "view" {
		page.Room.Run = string(v.code) + "/" + page.Room.Run // the viewer's URL has one segment fewer
	}
	if v.demo != nil {
		showDemo(page, v.demo)
		return page, nil
	}
	return page, s.addGuide(ctx, v, page)
}

// sceneTitle returns the translated title of a room's scene.
func (s *Site) sceneTitle(lang string, x *room.Scene) string {
	if x.Offered {
		return s.config.Phrases[lang].Say("room.task.offered")
	}
	if _, scene := s.sceneIn(lang, x); scene != nil {
		return scene.Title
	}
	if definition, ok := s.config.Library.Get(x.Slug); ok {
		return definition.Title(lang)
	}
	return x.Slug
}

// sceneIn returns the lesson and the scene that a room's scene came from. Either may be nil.
func (s *Site) sceneIn(lang string, x *room.Scene) (*lesson.Lesson, *lesson.Scene) {
	l, ok := s.config.Course.Lesson(lang, x.Lesson)
	if x.Lesson == "" || !ok {
		return nil, nil
	}
	l = played(s.config.Log, l)
	// The lesson may have been rewritten since the room was opened, so match on the run.
	var match *lesson.Scene
	for _, scene := range l.Scenes {
		if sameRun(scene.Link, x.Run) && (match == nil || scene.ID == x.Of) {
			match = scene
		}
	}
	return l, match
}

// displayURL removes the scheme and the trailing slash.
func displayURL(host string) string {
	_, rest, _ := strings.Cut(host, "://")
	return strings.TrimSuffix(rest, "/")
}

// isLoopbackURL reports whether a URL can be opened only on the machine that serves it.
func isLoopbackURL(address string) bool {
	u, err := url.Parse(address)
	if err != nil {
		return false
	}
	ip, err := netip.ParseAddr(u.Hostname())
	return err == nil && ip.IsLoopback() || u.Hostname() == "localhost" || strings.HasSuffix(u.Hostname(), ".localhost")
}
