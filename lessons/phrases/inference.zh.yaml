# Overlapping tasks, shared keys and keys that are not locks.
rule.mutual-exclusion.tasks: "{who} 的两个并发任务同时处于 {resource} 的临界区。它们虽在同一进程中，却是两个持有者。"
rule.lost-update.tasks: "{who} 覆盖了自己先前对 {resource} 的更新，写入前没有读到它。"
event.enter.task: "{who} 的另一个任务进入 {resource} 的临界区，而前一个任务尚未退出。"
event.enter.shared: "{who} 进入 {resource} 的临界区，与 {others} 同时读取。"
event.release.kept: "{who} 已用完 {key}，并有意保留它。"
event.lost.not-a-lock: "{key} 不再显示为 {who} 的锁。"
why.kept: "它有意保留这个键"
why.not-a-lock: "这个键不再被当作锁来跟踪"
