# The problem list of serve --watch.

site.watch.problems: "请修正以下问题，保存后页面会自动更新。"
site.watch.offline: "服务器没有响应，请确认 lockstep serve --watch 正在运行。"
