id: tagged-cache
title: Tag invalidation
cluster: {single: {}}
clients: [{id: A}, {id: B}]
network: {latency: 2ms, links: [{between: [A, n1], latency: 40ms}]}
table: {name: products, query: 10ms, rows: {1: 100, 2: 200}}
traffic:
  requests:
    - {at: 500ms, op: write, key: 1, value: 101, to: A}
    - {at: 560ms, op: read, key: 2, to: B}
    - {at: 1s, op: write, key: 2, value: 201, to: A}
    - {at: 2s, op: read, key: 2, to: B}
rules:
  stale-read: {}
