id: cache-penetration
title:
  en: Requests for an absent row always miss
  ms: Permintaan untuk baris yang tidak wujud sentiasa sampai ke pangkalan data
  zh: 查询不存在的数据，缓存永远不命中
summary:
  en: Product 999 does not exist, so nothing is cached and every request reaches the database.
  ms: Produk 999 tidak wujud, jadi tiada apa-apa yang dicache dan setiap permintaan sampai ke pangkalan data.
  zh: 商品 999 不存在，缓存里什么也没存，每个请求都会落到数据库上。
cluster: {single: {}}
network: {latency: 1ms..2ms}
program_file: thundering-herds/jitter.mjs
program_alternatives: [thundering-herds/absence.mjs, thundering-herds/bloom.mjs]
clients: [{id: A}, {id: B}]
table: {name: products, query: 10ms, rows: {1..100: 100}}
traffic:
  drain: 1s
  requests:
    - {at: 50ms, for: 3s, rate: 40, op: read, key: "999"}
rules:
  overload: {queries: 20, per: 1s}
expect: {outcome: broken, rules: [overload]}
