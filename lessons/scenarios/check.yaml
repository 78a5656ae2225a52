id: check
title:
  en: A probe of a lock check
  ms: Ujian daripada semakan kunci
  zh: 锁检查的一次探测
summary:
  en: This run tests one requirement of a lock. A lock can violate a requirement even in a run that leaves the data intact.
  ms: Larian ini menguji satu keperluan kunci. Kunci boleh melanggar sesuatu keperluan walaupun data dalam larian itu tidak rosak.
  zh: 这次运行检验锁的一项要求。即使数据最终完好，锁也可能违反了这项要求。
cluster: {single: {}}
network: {latency: 1ms}
lock: {kind: token, ttl: 5s, retries: 10}
clients:
  - {id: A, work: {on: invoice-42, takes: 200ms}}
  - {id: B, start: 50ms, work: {on: invoice-42, takes: 200ms}}
resources:
  invoice-42: {kind: ledger}
expect: {outcome: ok}
