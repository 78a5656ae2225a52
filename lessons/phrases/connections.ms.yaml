# Connections: pub/sub, retransmission and blocking commands.
why.subscribed: "ia menunggu pemberitahuan bahawa kunci sudah bebas"
phase.wait.subscribed: "{who} menunggu pemberitahuan bahawa kunci sudah bebas, paling lama {for}, tanpa polling."
scene.subscribed: "melanggan"
event.send.retransmit: "{who} menghantar semula mesej yang hilang kepada {node} melalui TCP."
event.send.push: "{node} memberitahu pelanggan saluran {who}: {reply}."
event.deliver.push: "{who} menerima mesej pub/sub daripada {node}."
event.deliver.subscribed: "{who} kini melanggan saluran pada {node}."
viewer.console.blocked: "Sambungan sedang menunggu. Sebarang balasan akan muncul di sini apabila larian diteruskan."
