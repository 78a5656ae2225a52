room.votes-lost: "服务器故障导致你的一个答案丢失。如果主讲人再次提问，请重新作答。"
room.votes-lost.presenter: "服务器故障导致 {n} 个答案丢失。请重新提问。"
room.outdated: "Lockstep 已更新。请重新加载本页。"
