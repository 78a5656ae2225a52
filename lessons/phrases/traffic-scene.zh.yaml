# Labels in the pictures of runs with traffic.

scene.title.race: "各方在何时做了什么"
scene.title.load: "请求和查询随时间的变化"
scene.stale-read: "陈旧读取"
scene.overload: "过载"
scene.unanswered: "未正确响应"
scene.lost-message: "消息丢失"
scene.duplicate-effect: "重复生效"
scene.over-limit: "超过限额"
scene.under-limit: "放行过少"

scene.traffic.up: "运行中"
scene.traffic.table: "数据表 {name}"

# Experiments in the playground
experiment.traffic.title: "注入故障"
experiment.traffic.pause: "让客户端停顿"
experiment.traffic.pause.detail: "{who} 在第一次查询后停顿 {d}"
experiment.traffic.crash: "让客户端崩溃"
experiment.traffic.crash.detail: "{who} 在第一次查询后崩溃"
experiment.traffic.flush: "清空 Redis"
experiment.traffic.flush.detail: "{who} 在中途丢失所有键"

# The legend below a scene
legend.request-dot: "每个圆点是一个请求。空心圆点表示请求被拒绝，或在等待别的请求的查询。"
legend.threshold: "场景声明的上限。"
legend.violation: "红色表示违反了场景的某条规则。"
