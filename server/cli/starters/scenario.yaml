# Every key is described at /docs/scenarios on your server.
id: "{{name}}"
title: "{{title}}"
summary: A pauses for longer than its TTL, so B acquires the lock and both charge the invoice.
cluster: {single: {}}           # or {independent: 5}, with kind: redlock
lock: {kind: token, ttl: 2s, retries: 30}
clients:
  - {id: A, work: {on: invoice, takes: 1s}}
  - {id: B, start: 100ms, work: {on: invoice, takes: 1s}}
resources:
  invoice: {kind: ledger}       # must be charged only once
faults:
  - {at: 500ms, pause: {client: A, for: 4s}}
# To have run and lint check the result:
# expect: {outcome: broken}
