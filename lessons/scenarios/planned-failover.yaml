id: planned-failover
title:
  en: A planned failover leaves two primaries
  ms: Failover terancang meninggalkan dua induk
  zh: 手动故障转移导致双主
summary:
  en: An operator runs SENTINEL FAILOVER, and nothing crashes. The old primary still grants the lock to A, and the new one grants it to B. Both sell the last item.
  ms: Operator menjalankan SENTINEL FAILOVER, dan tiada apa-apa yang ranap. Induk lama masih memberikan kunci kepada A, dan induk baharu memberikannya kepada B. Kedua-duanya menjual unit terakhir.
  zh: 运维人员执行 SENTINEL FAILOVER，没有任何节点宕机。旧主节点仍把锁授予 A，新主节点又把它授予 B，最后一件商品被卖出两次。
cluster: {replicated: {replicas: 1, sentinels: 3, lag: 1ms, down_after: 5s, quorum: 2}}
network: {latency: 1ms..2ms}
lock: {kind: token, ttl: 30s, retries: 3}
clients:
  - {id: A, start: 1500ms, work: {on: stock-7, takes: 4s, write_at: 3500ms}}
  - {id: B, start: 3s, work: {on: stock-7, takes: 1s, write_at: 500ms}}
resources:
  stock-7: {kind: stock, initial: 1}
faults:
  - {at: 1s, command: {node: s1, args: [SENTINEL, FAILOVER, mymaster]}}
expect: {outcome: broken, rules: [mutual-exclusion, oversold]}
