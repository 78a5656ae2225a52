id: shop
title:
  en: The shop
  ms: Kedai
  zh: 商店
summary:
  en: A and B sell from one stock. An order takes 4 s, and the lock’s TTL is 5 s.
  ms: A dan B menjual daripada stok yang sama. Satu pesanan mengambil masa 4 s, dan TTL kunci ialah 5 s.
  zh: A 和 B 销售同一份库存。每笔订单耗时 4 秒，锁的过期时间为 5 秒。
# The lag is long enough for a person to crash the primary before its copy arrives. With a longer
# TTL, the previous holder's key would stay on the replica and hide the lost one.
cluster: {replicated: {replicas: 1, sentinels: 3, lag: 2.5s, down_after: 500ms, failover_timeout: 2s}}
network: {latency: 1ms..2ms}
# Without stop_at_validity: false, Redlock would seem to cure pauses.
lock: {kind: token, ttl: 5s, retries: none, retry_delay: 500ms, retry_jitter: 0s, stop_at_validity: false}
clients:
  - {id: A, work: {on: stock, takes: 4s}, repeat: {after: 1.25s, until: 120s}}
  - {id: B, start: 500ms, work: {on: stock, takes: 4s}, repeat: {after: 1.25s, until: 120s}}
resources:
  stock: {kind: stock, initial: 20}
expect: {outcome: ok}
