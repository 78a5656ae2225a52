# Connections: pub/sub, retransmission and blocking commands.
why.subscribed: "it is waiting for a release notification"
phase.wait.subscribed: "{who} waits up to {for} for a release notification, without polling."
scene.subscribed: "subscribed"
event.send.retransmit: "{who} retransmits a lost message to {node} over TCP."
event.send.push: "{node} notifies subscriber {who}: {reply}."
event.deliver.push: "{who} receives the pub/sub message from {node}."
event.deliver.subscribed: "{who} is now subscribed on {node}."
viewer.console.blocked: "The connection is blocked. Any reply will appear here as the run goes on."
