package classpages

import (
	"net/http"
	"slices"

	"lockstep/server/site"
)

// feature is a group of pages that has its own routes.
type feature interface {
	// register adds the feature's routes to mux.
	register(mux *http.ServeMux)
}

// Register adds the routes of rooms, classes and talks to mux, as far as c enables them. It is a [site.Classroom].
func Register(mux *http.ServeMux, c *site.Config, shared site.Shared) site.TalkGuard {
	content := newRoomContent(c, shared)

	inRooms, loader := roomFeatures(c, shared, content)
	features := slices.Concat(inRooms, classFeatures(c, shared, content, loader))
	features = append(features, &signOutPage{
		rooms:   c.Rooms,
		classes: c.KeptClasses(),
		content: content,
		isTeach: c.Laptop != nil,
		layout:  shared.Layout,
		errors:  shared.Errors,
		log:     c.Log,
	})
	for _, f := range features {
		f.register(mux)
	}
	return content.private
}

// roomFeatures returns the pages of rooms, and the loader that finds a request's room. Both are
// nil if rooms are disabled.
func roomFeatures(c *site.Config, shared site.Shared, content *roomContent) ([]feature, *roomLoader) {
	if c.Rooms == nil {
		return nil, nil
	}

	forms := &joinForms{layout: shared.Layout, errors: shared.Errors}
	loader := &roomLoader{rooms: c.Rooms, forms: forms, errors: shared.Errors, log: c.Log}
	gate := content.private.gate
	classRooms := &classRooms{classes: c.KeptClasses(), rooms: c.Rooms, gate: gate}
	pages := &roomPages{
		classes:  classRooms,
		loader:   loader,
		views:    &roomViewBuilder{content: content, stage: shared.Stage, library: c.Library, runs: c.Runs, buildID: c.Build, filesVersion: c.FilesVersion},
		forms:    forms,
		keep:     c.RoomKeep,
		inMemory: c.InMemory,
		cache:    shared.Cache,
		layout:   shared.Layout,
		errors:   shared.Errors,
		log:      c.Log,
	}
	features := []feature{
		forms,
		pages,
		&roomOpener{
			classes: classRooms,
			rooms:   c.Rooms,
			gate:    gate,
			private: content.private,
			ready:   c.Ready,
			content: content,
			forms:   forms,
			errors:  shared.Errors,
			log:     c.Log,
		},
		&roomActions{
			content: content,
			private: content.private,
			classes: classRooms,
			loader:  loader,
			forms:   forms,
			library: c.Library,
		},
	}

	if c.Demos != nil {
		pages.demos = &roomDemos{
			host:    c.Demos,
			laptop:  c.Laptop,
			loader:  loader,
			course:  c.Course,
			library: c.Library,
			phrases: c.Phrases,
			log:     c.Log,
		}
		features = append(features, pages.demos)
	}

	teach := &teachPage{
		content: content,
		rooms:   c.Rooms,
		classes: c.KeptClasses(),
		demos:   pages.demos,
		gate:    gate,
		forms:   forms,
		laptop:  c.Laptop,
		layout:  shared.Layout,
		errors:  shared.Errors,
	}
	return append(features, teach), loader
}

// classFeatures returns the pages and APIs of classes and of a room's tasks, as far as they are enabled.
// The loader is nil if rooms are disabled.
func classFeatures(c *site.Config, shared site.Shared, content *roomContent, loader *roomLoader) []feature {
	if c.Classes == nil {
		return nil
	}
	gate := content.private.gate
	outliner := &outliner{course: c.Course, phrases: c.Phrases, log: c.Log, private: content.private}
	grader := &attemptGrader{exercises: shared.Exercises, runs: c.Runs, phrases: c.Phrases}
	responder := &classResponder{phrases: c.Phrases, log: c.Log}

	var features []feature
	if loader != nil {
		features = append(features, &roomTaskAPI{
			classes:   c.Classes,
			loader:    loader,
			outliner:  outliner,
			grader:    grader,
			shown:     newShownGrader(shared.Exercises, c.Phrases),
			responder: responder,
			phrases:   c.Phrases,
		})
	}
	if c.KeptClasses() == nil {
		return features
	}

	return append(features,
		&classPages{
			classes:   c.Classes,
			gate:      gate,
			hostKey:   c.HostKey,
			hasRooms:  c.Rooms != nil,
			outliner:  outliner,
			content:   content,
			responder: responder,
			phrases:   c.Phrases,
			layout:    shared.Layout,
			errors:    shared.Errors,
		},
		&learnerAPI{
			classes:   c.Classes,
			rooms:     &classRooms{classes: c.Classes, rooms: c.Rooms, gate: gate},
			outliner:  outliner,
			talks:     c.Talks,
			ballots:   content.ballots,
			grader:    grader,
			responder: responder,
			phrases:   c.Phrases,
		},
	)
}
