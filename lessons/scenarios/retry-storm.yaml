id: retry-storm
title:
  en: Writers that back off together collide again
  ms: Penulis yang menunggu serentak bertembung lagi
  zh: 同时退避的写入方再次冲突
summary:
  en: Twenty writers update one row by compare-and-set. With exponential backoff and no jitter, the losers always retry together.
  ms: Dua puluh penulis mengemas kini satu baris dengan compare-and-set. Dengan backoff eksponen tanpa jitter, semua yang gagal mencuba semula serentak.
  zh: 20 个写入方用 CAS 更新同一行。只有指数退避而没有抖动时，每一轮的失败者都会同时重试。
cluster: {single: {}}
network: {latency: 6500us..13500us}
program_file: thundering-herds/retry-backoff.mjs
program_alternatives:
  - thundering-herds/retry-at-once.mjs
  - thundering-herds/retry-equal-jitter.mjs
  - thundering-herds/retry-full-jitter.mjs
  - thundering-herds/retry-decorrelated.mjs
clients: [{id: A}, {id: B}, {id: C}, {id: D}]
table: {name: products, query: 0s, rows: {"42": 100}}
traffic:
  drain: 30s
  requests:
    - {at: 50ms, count: 20, op: write, key: "42", value: 1..20}
rules:
  overload: {queries: 250}
expect: {outcome: broken, rules: [overload]}
