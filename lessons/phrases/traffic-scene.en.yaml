# Labels in the pictures of runs with traffic.

scene.title.race: "Who did what, over time"
scene.title.load: "Requests and queries over time"
scene.stale-read: "stale read"
scene.overload: "overload"
scene.unanswered: "unanswered"
scene.lost-message: "lost message"
scene.duplicate-effect: "duplicate effect"
scene.over-limit: "over the limit"
scene.under-limit: "too few admitted"

scene.traffic.up: "running"
scene.traffic.table: "Table {name}"

# Experiments in the playground
experiment.traffic.title: "Inject a fault"
experiment.traffic.pause: "Pause a client"
experiment.traffic.pause.detail: "{who} pauses for {d} after the first query"
experiment.traffic.crash: "Crash a client"
experiment.traffic.crash.detail: "{who} crashes after the first query"
experiment.traffic.flush: "Flush Redis"
experiment.traffic.flush.detail: "{who} loses its keys halfway through"

# The legend below a scene
legend.request-dot: "Each dot is a request. A hollow one was refused, or waited for another’s query."
legend.threshold: "A limit that the scenario declares."
legend.violation: "Red marks a violation of one of the scenario’s rules."
