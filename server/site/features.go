package site

import "net/http"

// feature is a part of the site that has its own routes.
type feature interface {
	// register parses the feature's templates and adds its routes to mux.
	register(mux *http.ServeMux) error
}

// courseFeatures returns the pages that a learner reads in order.
func courseFeatures(c *Config, layout *pageLayout, errors *errorPages, csrf *http.CrossOriginProtection) []feature {
	return []feature{
		&homePage{course: c.Course, library: c.Library, runs: c.Runs, layout: layout, errors: errors, log: c.Log},
		&lessonPages{course: c.Course, layout: layout, errors: errors, log: c.Log},
		&controlAPI{course: c.Course, library: c.Library, runs: c.Runs, phrases: c.Phrases, errors: errors, log: c.Log},
		&stillsAPI{course: c.Course, runs: c.Runs, phrases: c.Phrases, errors: errors, log: c.Log},
		&progressPages{course: c.Course, syncAPI: c.Progress, inMemory: c.InMemory, csrf: csrf, layout: layout, errors: errors},
	}
}

// referenceFeatures returns the pages for looking things up.
func referenceFeatures(c *Config, layout *pageLayout, errors *errorPages) []feature {
	return []feature{
		&glossaryPage{glossary: c.Glossary, course: c.Course, layout: layout, errors: errors},
		&matrixPage{matrix: c.Matrix, layout: layout, errors: errors},
		&librariesPage{
			pitfalls: c.Habits, pitfallsErr: c.NoHabits, checker: newLibraryChecker(c.Checks, c.Library, c.Log),
			course: c.Course, library: c.Library, runs: c.Runs, layout: layout, errors: errors, log: c.Log,
		},
		&manualPages{layout: layout, errors: errors},
	}
}

// simulationFeatures returns the pages that play a scenario or a run link.
func simulationFeatures(c *Config, layout *pageLayout, errors *errorPages, stage *stageBuilder, cache *pageCache) []feature {
	return []feature{
		&playgroundPages{
			groups: c.Groups, groupsErr: c.NoGroups, course: c.Course, library: c.Library,
			stage: stage, cache: cache, layout: layout, errors: errors,
		},
		&runPages{
			library: c.Library, runs: c.Runs, phrases: c.Phrases, sources: sourceFiles{c.Library, c.Source},
			matrix: c.Matrix, pitfalls: c.Habits, checks: c.Checks, layout: layout, errors: errors,
		},
	}
}

func newStageBuilder(c *Config, layout *pageLayout) *stageBuilder {
	return &stageBuilder{library: c.Library, runs: c.Runs, phrases: c.Phrases, sources: sourceFiles{c.Library, c.Source}, layout: layout}
}
