package beats

// lengths holds the number of words of each phrase in its longest language, where two Chinese
// characters count as one word. Runs are paced without a catalog, so TestLengths compares the two.
var lengths = map[string]int{
	"asks": 5, "asks-again": 3, "asks-another": 5, "awaits": 5, "gets": 3, "gets.token": 6, "gets.votes": 6,
	"gets.too": 8, "gets.token.too": 11, "takes-token": 4, "refuses": 3, "nodes-refuse": 3, "no-reply": 3,
	"error": 4, "few-replies": 6, "few-votes": 9, "no-quorum": 5, "too-late": 5, "no-primary": 4,
	"not-copied": 6, "fails": 3, "next-taken": 8, "tied": 7, "gives-up": 3, "step.clock": 6, "step.ask": 9,
	"step.elapsed": 8, "step.valid": 10, "step.too-late": 10, "step.few-votes": 9, "step.fails": 5,
	"step.work": 8, "step.let-go": 6, "renews": 4, "renews.other": 4, "renewed": 4, "releases": 4, "releases.early": 7, "freed": 5, "expires": 4,
	"expires.all": 7, "expires.key": 3, "expires.on": 5, "expires.shared": 3, "arrives-expired": 8, "operator.removes": 6,
	"operator.runs": 7, "vote": 3, "takes-over": 3, "takes-over.with": 6, "takes-over.without": 7, "enters": 4,
	"exits": 6, "lost": 8, "stops": 8, "throws": 5, "program.exception": 6, "program.hang": 4, "reads": 2,
	"finds.paid": 7, "finds.sold-out": 6, "write.sell": 3, "write.charge": 4, "write.append": 4, "write.run": 4,
	"written.sell": 2, "written.charge": 3, "written.append": 3, "written.run": 3, "rejected": 3,
	"rejected.stale-number": 6, "rejected.anothers-number": 5, "rejected.changed-since-read": 5,
	"rejected.session-ended": 5, "rejected.done-already": 5, "rule.double-charge": 4, "rule.duplicate-run": 5,
	"rule.oversold": 5, "rule.lost-update": 4, "rule.lost-update.alone": 5, "rule.mutual-exclusion": 9,
	"rule.mutual-exclusion.alone": 7, "rule.foreign-release": 4, "rule.foreign-release.alone": 5,
	"rule.circular-wait": 7, "rule.deadlock": 6, "rule.deadlock.alone": 6, "rule.double-vote": 5,
	"rule.fencing-order": 7, "rule.over-capacity": 6, "rule.reader-writes": 7, "rule.stale-read": 6,
	"rule.overload": 4, "rule.unanswered": 7, "rule.lost-message": 5, "rule.duplicate-effect": 5,
	"rule.over-limit": 5, "rule.under-limit": 5, "fault.crash": 2, "fault.crash.several": 2,
	"fault.crash.early": 6, "fault.pause": 2, "fault.pause.early": 6, "fault.stall": 4, "fault.terminate": 6,
	"fault.flush": 5, "fault.evict": 4, "fault.clock": 3, "fault.clock.several": 5, "fault.clock.ahead": 6,
	"fault.clock.back": 6, "fault.partition": 5, "fault.partition.from": 7, "fault.slow": 4, "fault.lose": 6,
	"message.drop": 6, "message.delay": 6, "message.duplicate": 6, "message.reject": 8, "heal.network": 3,
	"heal.pause": 3, "heal.restart": 3, "heal.restart.several": 3, "heal.restart.without": 6,
	"shop.holds": 4, "shop.sold-out": 2, "shop.closes": 3, "shop.sum": 7, "shop.sum.wrong": 9,
}
