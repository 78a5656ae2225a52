package classpages

import (
	"context"
	"maps"
	"strings"
	"sync"

	"lockstep/server/classroom/room"
	"lockstep/server/live/livepage"
	"lockstep/server/site"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/web/playground/shop"
	"lockstep/web/text/phrase"
)

// roomViewBuilder builds the data of a room's pages. The audience follows the presenter from figure to
// figure, and should not load a page for each. So a page has the current scene, and a template for each
// scene that it can switch to.
type roomViewBuilder struct {
	content *roomContent
	stage   *site.StageBuilder
	library *scenario.Library
	runs    site.Runs
	buildID string

	filesVersion string // see site.Config.FilesVersion

	printed sync.Map // caches the handout's pages, by printKey
}

// build returns the part of a room's page that anyone may see. rootURL is the site's absolute URL.
func (b *roomViewBuilder) build(ctx context.Context, req *roomRequest, role, rootURL string) (*roomData, error) {
	page, err := b.buildScene(ctx, req, role)
	if err != nil {
		return nil, err
	}
	page.EndsAtSignOut = true // even the audience's page has control in the owner's browser
	view := page.Room

	view.Scenes = b.listScenes(req)
	b.addTemplates(ctx, req, page)
	if err := ctx.Err(); err != nil {
		return nil, err // do not cache a page with missing templates
	}

	b.content.addSlides(req, page)
	for i, row := range view.Slides {
		view.Slides[i].Body = completeAddresses(row.Body, displayURL(rootURL))
	}
	if talk := b.content.currentTalk(req); talk != nil {
		view.TalkID = talk.ID
	}

	// A viewer can ask while they explore and no poll is open, because Ask would reveal its answer.
	page.HasAsk = role == roleViewer && view.Live == nil
	page.AskPlace = view.Slug
	view.Phrases = roomPhrases(page.Phrases).Lines()

	view.Address = rootURL + "r/" + view.Code
	view.ShortURL = displayURL(rootURL) + "/r"
	view.QR, err = encodeQR(view.Address)
	return page, err
}

// roomPhrases returns the phrases that a room's scripts use.
func roomPhrases(all phrase.Catalog) phrase.Catalog {
	phrases := maps.Clone(all)
	maps.DeleteFunc(phrases, func(key, _ string) bool { return !strings.HasPrefix(key, "room.") })
	return phrases
}

// listScenes returns the scenes of all the room's topics, without the backdrops.
func (b *roomViewBuilder) listScenes(req *roomRequest) []roomScene {
	var list []roomScene
	for i, scene := range req.scenes {
		if scene.Of != backdropID {
			list = append(list, roomScene{Index: i, Title: b.content.sceneTitle(req.lang, &scene), Offered: scene.Offered})
		}
	}
	return list
}

// addTemplates builds the scenes that a page can switch to: those of its topic, and the learners' runs.
// The page reloads for any other scene, for a round, and after a demo or a round.
func (b *roomViewBuilder) addTemplates(ctx context.Context, req *roomRequest, page *roomData) {
	view := page.Room
	if req.demo != nil || page.Stage.Challenge != nil {
		view.Templates = []*roomData{page}
		return
	}

	for i, scene := range req.scenes {
		if i == req.index {
			view.Templates = append(view.Templates, page)
			continue
		}
		if !scene.Offered && !req.inTopic(i) {
			continue
		}
		if _, challenge := b.content.challengeIn(req.lang, &scene); challenge != nil {
			view.RoundScenes = append(view.RoundScenes, i)
			continue
		}

		// A scene that cannot be rendered is reported when the room reaches it.
		if other, err := b.buildScene(ctx, req.atScene(i), view.Role); err == nil {
			view.Templates = append(view.Templates, other)
		}
	}
}

// atScene returns a copy of the request in which the room shows another scene.
func (v *roomRequest) atScene(index int) *roomRequest {
	moved := *v
	moved.index = index
	return &moved
}

// buildScene returns the parts of a room's page that depend on its current scene.
func (b *roomViewBuilder) buildScene(ctx context.Context, req *roomRequest, role string) (*roomData, error) {
	scene := req.scene()
	code := string(req.code)
	path := roomPath(req.code, role)

	spec, err := b.stageSpec(req)
	if err != nil {
		return nil, err
	}
	stage, err := b.stage.BuildForRoom(ctx, req.lang, spec, path)
	if err != nil {
		return nil, err
	}
	page := &roomData{StageData: stage}
	b.adaptToRoom(req, page)

	langRoot := strings.Repeat("../", strings.Count(path, "/"))
	page.Room = &roomView{
		Code:    code,
		Shown:   req.code.Shown(),
		Role:    role,
		Socket:  langRoot + "../room/" + code + "/ws",
		Build:   b.buildID,
		Version: b.filesVersion,
		Run:     "run?scene=",
		roomSceneView: roomSceneView{
			Scene:  req.index,
			Own:    langRoot + site.PlaygroundPath(b.library, scene),
			Notice: site.UpgradeNotice(b.library, page.Phrases, &spec.Run),
			Extra:  scene.Offered,
		},
	}
	if role == roleViewer {
		page.Room.Run = code + "/" + page.Room.Run // the viewer's URL has one segment fewer
	}

	if req.demo != nil {
		showDemo(page, req.demo)
		return page, nil
	}
	return page, b.addGuide(ctx, req, page)
}

// roomPath returns the path of a role's page, relative to the language root.
func roomPath(code room.Code, role string) string {
	if role == roleViewer {
		return "room/" + string(code)
	}
	return "room/" + string(code) + "/" + role
}

// stageSpec describes the stage that plays the room's current scene.
func (b *roomViewBuilder) stageSpec(req *roomRequest) (site.RoomStage, error) {
	scene := req.scene()
	sceneRun, err := run.Parse(scene.Run)
	if err != nil {
		return site.RoomStage{}, err
	}
	definition, err := b.library.Resolve(sceneRun)
	if err != nil {
		return site.RoomStage{}, err
	}

	spec := site.RoomStage{
		Scenario:      definition,
		Run:           *sceneRun,
		IsShop:        req.lesson() == "" && scene.Slug == shop.Scenario,
		Start:         scene.Start,
		IsPlacedRound: isPlacedRound(scene),
	}
	if req.demo == nil {
		spec.Lesson, spec.Challenge = b.content.challengeIn(req.lang, scene)
	}
	return spec, nil
}

// adaptToRoom replaces the titles and settings that a stage has on a page of its own.
func (b *roomViewBuilder) adaptToRoom(req *roomRequest, page *roomData) {
	page.InRoom = true
	page.HidesJoinLink = true
	page.LoadsProgress = true
	page.WatchVersion = "" // a reload would interrupt the talk
	page.Canonical = ""

	stage := page.Stage
	stage.Title = b.content.sceneTitle(req.lang, req.scene())
	page.Title = page.Say("room.title", "code", req.code.Shown()) + " · " + stage.Title + " · Lockstep"
	if heading := b.content.roundHeading(req, req.scene()); heading != "" && stage.Challenge != nil {
		for _, puzzle := range stage.Challenge.Puzzles {
			puzzle.Round = heading
		}
	}

	// The presenter decides how the run is shown.
	stage.Detail = ""
	stage.Simple = false
	stage.Autoplay = false
}

// showDemo makes a room's page show a running system and its prediction in place of the scene.
func showDemo(page *roomData, demo *room.Demo) {
	title := livepage.Title(page.Phrases, livepage.Kind(demo.Kind), demo.Simulated)
	page.Stage.Title = title
	page.Title = title + " · Lockstep"
	page.Description = ""
	if page.Room.IsViewer() && livepage.Kind(demo.Kind).IsDemo() { // a phone's header has room for two words
		page.Stage.Title = livepage.SayOfDemo(page.Phrases, demo.Simulated, "room.slide.demo")
	}

	page.Room.Live = demo
	page.Room.Notice = ""
	if q := demo.Question; q != nil {
		page.Room.Predictions = []roomQuestion{{ID: q.ID, Ask: pollHTML(page.Lang, q.Ask)}}
	}
}

// displayURL removes the scheme and the trailing slash from a URL.
func displayURL(address string) string {
	_, rest, _ := strings.Cut(address, "://")
	return strings.TrimSuffix(rest, "/")
}
