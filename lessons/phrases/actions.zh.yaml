# Runs that differ from their scenario, and actions that could not run.
fault-answer.skipped: "该操作未能执行。"
fault-answer.skipped.message: "操作 {n} 没有生效，因为当时及之后都没有在途的 {msg}。"
site.run.original: "原场景：{summary}"
