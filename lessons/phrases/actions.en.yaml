# Runs that differ from their scenario, and actions that could not run.
fault-answer.skipped: "The action could not run."
fault-answer.skipped.message: "Action {n} had no effect, because {msg} was not in flight at that time or later."
site.run.original: "Original scenario: {summary}"
