package site

import (
	"net/http"
	"slices"

	"lockstep/server/checker/jobqueue"
	"lockstep/server/connections/fairqueue"
	"lockstep/server/course/exercise"
)

// feature is a part of the site that has its own routes.
type feature interface {
	// register adds the feature's routes to mux.
	register(mux *http.ServeMux)
}

// registerFeatures adds the routes of every feature that c enables. It creates the few things that
// features share, and passes each one only to the features that use it. It returns the classroom's guard.
func registerFeatures(mux *http.ServeMux, c *Config, layout *PageLayout, errors *ErrorPages, classroom Classroom) TalkGuard {
	cache := newPageCache() // one limit covers all the pages that have a stage
	stage := newStageBuilder(c, layout)
	jobs := jobqueue.New(fairqueue.ProgramSlots()) // checks and exercises wait in the same queue
	exercises := &ExerciseGrader{
		grader:  exercise.NewGrader(c.Library, fairqueue.ProgramSlots()),
		jobs:    jobs,
		awaits:  jobs.NewSerial(),
		library: c.Library,
		runs:    c.Runs,
		phrases: c.Phrases,
	}
	private := classroom(mux, c, Shared{Layout: layout, Errors: errors, Stage: stage, Cache: cache, Exercises: exercises})

	features := slices.Concat(
		[]feature{&staticFiles{assets: c.Assets, errors: errors}, layout.viewers, &healthChecks{ready: c.Ready}, aliases{}},
		courseFeatures(c, layout, errors, private),
		referenceFeatures(c, layout, errors),
		simulationFeatures(c, layout, errors, stage, cache),
		editorFeatures(c, layout, errors, stage, cache, jobs, exercises),
	)
	for _, f := range features {
		f.register(mux)
	}
	return private
}

// courseFeatures returns the home page, the lessons, progress and the "Ask" panel.
func courseFeatures(c *Config, layout *PageLayout, errors *ErrorPages, private TalkGuard) []feature {
	return []feature{
		&homePage{
			course:    c.Course,
			scenarios: countScenarios(c.Groups),
			library:   c.Library,
			runs:      c.Runs,
			layout:    layout,
			errors:    errors,
			log:       c.Log,
		},
		&lessonPages{course: c.Course, private: private, layout: layout, errors: errors, log: c.Log},
		&controlAPI{course: c.Course, library: c.Library, runs: c.Runs, phrases: c.Phrases, errors: errors, log: c.Log},
		&stillsAPI{course: c.Course, runs: c.Runs, phrases: c.Phrases, cache: newPageCache(), errors: errors, log: c.Log},
		&progressPages{
			course:   c.Course,
			syncAPI:  c.Progress,
			inMemory: c.InMemory,
			layout:   layout,
			errors:   errors,
		},
		&askAPI{
			course:   c.Course,
			private:  private,
			glossary: c.Glossary,
			pitfalls: c.Habits,
			library:  c.Library,
			runs:     c.Runs,
			phrases:  c.Phrases,
			model:    c.Model,
			limiter:  c.AskLimiter,
			log:      c.Log,
		},
	}
}

// referenceFeatures returns the pages for looking things up.
func referenceFeatures(c *Config, layout *PageLayout, errors *ErrorPages) []feature {
	return []feature{
		&glossaryPage{glossary: c.Glossary, course: c.Course, layout: layout, errors: errors},
		&matrixPage{matrix: c.Matrix, library: c.Library, layout: layout, errors: errors},
		&librariesPage{
			pitfalls:    c.Habits,
			pitfallsErr: c.NoHabits,
			checker:     newLibraryChecker(c.Checks, c.Library, c.Log),
			course:      c.Course,
			library:     c.Library,
			runs:        c.Runs,
			layout:      layout,
			errors:      errors,
			log:         c.Log,
		},
		&manualPages{layout: layout, errors: errors},
		&sitemap{course: c.Course, groups: c.Groups, layout: layout, errors: errors},
	}
}

// simulationFeatures returns the pages that play a scenario or a run link.
func simulationFeatures(c *Config, layout *PageLayout, errors *ErrorPages, stage *StageBuilder, cache *PageCache) []feature {
	stripCache := newStripCache(c.Library, c.Runs)
	return []feature{
		newPreviewImages(c, stripCache, errors),
		&playgroundPages{
			groups:    c.Groups,
			groupsErr: c.NoGroups,
			course:    c.Course,
			library:   c.Library,
			stage:     stage,
			cache:     cache,
			layout:    layout,
			errors:    errors,
		},
		newRowsAPI(c),
		&stripsAPI{
			course:  c.Course,
			library: c.Library,
			layout:  layout,
			phrases: c.Phrases,
			strips:  stripCache,
			replies: newPageCache(),
			errors:  errors,
			log:     c.Log,
		},
		&roundsPages{course: c.Course, stage: stage, cache: cache, layout: layout, errors: errors},
		&runPages{
			library:  c.Library,
			runs:     c.Runs,
			phrases:  c.Phrases,
			sources:  sourceFiles{c.Library, c.Source},
			matrix:   c.Matrix,
			pitfalls: c.Habits,
			checks:   c.Checks,
			layout:   layout,
			errors:   errors,
		},
	}
}

func newStageBuilder(c *Config, layout *PageLayout) *StageBuilder {
	return &StageBuilder{
		course:          c.Course,
		library:         c.Library,
		runs:            c.Runs,
		phrases:         c.Phrases,
		sources:         sourceFiles{c.Library, c.Source},
		layout:          layout,
		scenarios:       countScenarios(c.Groups),
		embedRestricted: c.FrameAncestors != "" && c.FrameAncestors != "*",
	}
}

// editorFeatures returns the editor's page and its API.
func editorFeatures(c *Config, layout *PageLayout, errors *ErrorPages,
	stage *StageBuilder, cache *PageCache, jobs *jobqueue.Queue, exercises *ExerciseGrader,
) []feature {
	finder := &editorFinder{course: c.Course, library: c.Library, phrases: c.Phrases}
	phrases := withEditorAdvice(c.Phrases)
	runner := &programRunner{library: c.Library, runs: c.Runs, checks: c.Checks, phrases: phrases}
	checker := &lockChecker{
		checks:  c.Checks,
		jobs:    jobs,
		runner:  runner,
		course:  c.Course,
		library: c.Library,
		phrases: phrases,
	}
	return []feature{
		&editorPages{
			finder:  finder,
			library: c.Library,
			runs:    c.Runs,
			stage:   stage,
			cache:   cache,
			layout:  layout,
			errors:  errors,
		},
		&editorAPI{
			finder:    finder,
			runner:    runner,
			checker:   checker,
			exercises: exercises,
			jobs:      jobs,
			library:   c.Library,
			phrases:   c.Phrases,
			log:       c.Log,
		},
	}
}
