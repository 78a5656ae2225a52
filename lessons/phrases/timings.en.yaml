# The playground's panel: the shop's timings, the nearest setup, and errors in an address.

timings.slowed: "These are teaching timings."
timings.real: "These are real timings."
timings.custom: "These are your own timings."
timings.released: "This is an older link. The results assume these timings, but the animation uses different ones."
timings.use.real: "Use real timings"
timings.use.slowed: "Back to teaching timings"
timings.switched: "To test your lock, real timings replaced the teaching ones: {changes}."
timings.change: "{label} {from} → {to}"
timings.note.real: "Replication is not slowed here, so it is too fast to interrupt by hand."

timings.nearest.group: "Redis Cluster, or managed Redis with a replica"
timings.nearest.option: "≈ Sentinel"
timings.nearest.advice: "Sentinel is the nearest model for Redis Cluster and for a managed Redis with a replica. Enter your failover time: Cluster’s default is 15 s."

address.error: "Lockstep cannot use “{pair}” in this URL. {problem}"
address.error.repeated: "Give this field only once."
address.error.absent: "This scenario has no such field, so remove it."
address.error.length: "Give the length in seconds, such as 36s, together with a row that has a slider, such as row=pause."
address.ignored: "These URL parameters were ignored: {keys}."
address.title: "{lock}: {fault}"
address.field: "{label} {value}"
address.description: "See which faults break this lock, and how long other clients must wait."
