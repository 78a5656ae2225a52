# Notes on the parts of a call that a Redis client drops or garbles.
note.at: "第 {line} 行提示：{note}"
note.option: "{client} 会忽略 {call} 的选项 {subject}，而且不报错。"
note.argument: "{client} 会忽略 {call} 的参数 {subject}，而且不报错。"
note.callback: "{client} 不会调用传给 {call} 的回调函数，请用 await 获取结果。"
note.object: "{client} 会把传给 {call} 的对象当作字符串“[object Object]”发送。"
note.instead: "请改用 {code}。"
note.timer: "{subject} 的定时器触发。"
