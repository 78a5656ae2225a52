# Connections: pub/sub, retransmission and blocking commands.
why.subscribed: "正在等待释放锁的通知"
phase.wait.subscribed: "{who} 不再轮询，而是等待释放锁的通知，最多等 {for}。"
scene.subscribed: "已订阅释放通知"
event.send.retransmit: "{who} 通过 TCP 向 {node} 重传丢失的消息。"
event.send.push: "{node} 向订阅者 {who} 推送消息：{reply}。"
event.deliver.push: "{who} 收到 {node} 推送的订阅消息。"
event.deliver.subscribed: "{who} 已在 {node} 上订阅成功。"
viewer.console.blocked: "连接阻塞中。如有响应，会随着运行显示在这里。"
