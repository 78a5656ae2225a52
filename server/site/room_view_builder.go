package site

import (
	"cmp"
	"context"
	"html/template"
	"maps"
	"strings"
	"sync"

	"lockstep/internal/playground/shop"
	"lockstep/server/room"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
)

// roomViewBuilder builds the part of a room's pages that anyone may see.
type roomViewBuilder struct {
	content *roomContent
	stage   *stageBuilder
	library *scenario.Library
	runs    Runs
	buildID string
	printed sync.Map // []printedPage by printKey
}

// build returns the public part of a room page: the current scene, and a template for
// each scene that the page may switch to.
func (b *roomViewBuilder) build(ctx context.Context, v *roomRequest, role, host string) (*roomData, error) {
	page, err := b.buildScene(ctx, v, role)
	if err != nil {
		return nil, err
	}
	x := page.Room
	phrases := maps.Clone(page.phrases)
	maps.DeleteFunc(phrases, func(key, _ string) bool { return !strings.HasPrefix(key, "room.") })
	x.Phrases, x.Address, x.ShortURL, x.Loopback = phrases.Lines(), host+"r/"+x.Code, displayURL(host)+"/r", isLoopbackURL(host)
	for i := range v.scenes {
		if v.scenes[i].Of != backdropID {
			x.Scenes = append(x.Scenes, roomScene{Index: i, Title: b.content.sceneTitle(v.lang, &v.scenes[i]), Offered: v.scenes[i].Offered})
		}
		if i == v.index {
			x.Templates = append(x.Templates, page)
			continue
		}
		inOtherTopic := !v.scenes[i].Offered && !v.scenes[v.topic].SameTopic(v.scenes[i])
		if v.demo != nil || page.Stage.Challenge != nil || inOtherTopic {
			continue // the page reloads after a demo or a round, and for another topic
		}
		if _, challenge := b.content.challengeIn(v.lang, &v.scenes[i]); challenge != nil {
			x.RoundScenes = append(x.RoundScenes, i)
			continue
		}
		other := *v
		other.index = i
		// A scene that cannot be rendered is reported when the room reaches it.
		if scene, err := b.buildScene(ctx, &other, role); err == nil {
			x.Templates = append(x.Templates, scene)
		}
	}
	if err := ctx.Err(); err != nil {
		return nil, err // do not cache a page with missing templates
	}
	b.content.addSlides(v, page)
	// A viewer can ask while they explore and no poll is open, because Ask would reveal its answer.
	page.HasAsk, page.AskPlace = role == "view" && x.Live == nil, x.Slug
	for i, s := range x.Slides {
		x.Slides[i].Body = completeAddresses(s.Body, displayURL(host))
	}
	if t := b.content.currentTalk(v); t != nil {
		x.TalkID = t.ID
	}
	x.QR, err = encodeQR(x.Address)
	return page, err
}

// buildScene returns the parts of a room page that depend on the scene v.index.
func (b *roomViewBuilder) buildScene(ctx context.Context, v *roomRequest, role string) (*roomData, error) {
	rest := "room/" + string(v.code)
	if role != "view" {
		rest += "/" + role
	}
	sceneRun, err := run.Parse(v.scene().Run)
	if err != nil {
		return nil, err
	}
	definition, err := b.library.Resolve(sceneRun)
	if err != nil {
		return nil, err
	}
	spec := stageSpec{scenario: definition, run: *sceneRun, start: &v.scene().Start}
	spec.lab = v.lesson() == "" && v.scene().Slug == shop.Scenario
	if v.demo == nil {
		spec.lesson, spec.challenge = b.content.challengeIn(v.lang, v.scene())
	}
	spec.inTalk = isPlacedRound(v.scene())
	stage, err := b.stage.build(ctx, v.lang, spec, rest)
	if err != nil {
		return nil, err
	}
	page := &roomData{stageData: stage}
	page.InRoom, page.HidesJoinLink, page.LoadsProgress = true, true, true
	page.WatchVersion = "" // a reload would interrupt the talk
	if heading := b.content.roundHeading(v, v.scene()); heading != "" && spec.challenge != nil {
		for _, p := range page.Stage.Challenge.Puzzles {
			p.Round = heading
		}
	}
	page.Stage.Title = b.content.sceneTitle(v.lang, v.scene())
	page.Title = page.Say("room.title", "code", v.code.Shown()) + " · " + page.Stage.Title + " · Lockstep"
	page.Canonical = ""
	page.Stage.Detail, page.Stage.Simple, page.Stage.Autoplay = "", false, false // the presenter decides these
	up := strings.Repeat("../", strings.Count(rest, "/"))
	page.Room = &roomView{
		Code: string(v.code), Shown: v.code.Shown(), Role: role, Scene: v.index, Build: b.buildID,
		Extra:  v.scene().Offered,
		Socket: up + "../room/" + string(v.code) + "/ws", Own: up + playgroundPath(b.library, v.scene()), Notice: upgradeNotice(b.library, page.phrases, sceneRun),
	}
	page.Room.Run = "run?scene="
	if role == "view" {
		page.Room.Run = string(v.code) + "/" + page.Room.Run // the viewer's URL has one segment fewer
	}
	if v.demo != nil {
		showDemo(page, v.demo)
		return page, nil
	}
	return page, b.addGuide(ctx, v, page)
}

// showDemo makes a room page show a running system and its prediction in place of the scene.
func showDemo(page *roomData, demo *room.Demo) {
	title := page.Say("livepage.title." + demo.Kind)
	page.Room.Live, page.Room.Notice, page.Stage.Title = demo, "", title
	page.Title, page.Description = title+" · Lockstep", ""
	if q := demo.Question; q != nil {
		page.Room.Predictions = []roomQuestion{{ID: q.ID, Ask: template.HTML(cmp.Or(q.Ask[page.Lang], q.Ask["en"]))}}
	}
}

// displayURL removes the scheme and the trailing slash.
func displayURL(host string) string {
	_, rest, _ := strings.Cut(host, "://")
	return strings.TrimSuffix(rest, "/")
}
