# Overlapping tasks, shared keys and keys that are not locks.
rule.mutual-exclusion.tasks: "Two overlapping tasks of {who} are both in the critical section for {resource}. They are two holders, although they share a process."
rule.lost-update.tasks: "{who} overwrote its own earlier update to {resource}, which it had not read."
event.enter.task: "Another task of {who} enters the critical section for {resource} before the first has left."
event.enter.shared: "{who} enters the critical section for {resource} to read it, alongside {others}."
event.release.kept: "{who} has finished with {key} and deliberately leaves it in place."
event.lost.not-a-lock: "{key} is no longer shown as {who}’s lock."
why.kept: "it deliberately leaves the key in place"
why.not-a-lock: "the key is not tracked as a lock"
