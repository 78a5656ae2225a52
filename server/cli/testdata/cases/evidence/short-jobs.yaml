id: short-jobs
title: Two short jobs
cluster: {single: {}}
clients:
  - {id: A, work: {on: invoice-42, takes: 300ms}}
  - {id: B, start: 100ms, work: {on: invoice-42, takes: 300ms}}
resources:
  invoice-42: {kind: ledger}
