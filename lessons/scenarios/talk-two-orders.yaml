id: talk-two-orders
title:
  en: Two orders in the shop
  ms: Dua pesanan di kedai
  zh: 商店里的两笔订单
summary:
  en: A and B each sell one of 20 items. An order takes 4 s, and the lock’s TTL is 5 s.
  ms: A dan B masing-masing menjual satu daripada 20 unit. Satu pesanan mengambil masa 4 s, dan TTL kunci ialah 5 s.
  zh: 库存有 20 件，A 和 B 各卖出一件。每笔订单耗时 4 秒，锁的过期时间为 5 秒。
# The TTL, the orders and the stock match shop.yaml, because a talk alternates between the two.
cluster: {single: {}}
network: {latency: 2ms}
lock: {kind: token, ttl: 5s, retries: 20, retry_delay: 500ms, retry_jitter: 0s}
clients:
  - {id: A, start: 1s, work: {on: stock, takes: 4s}}
  - {id: B, start: 1.5s, work: {on: stock, takes: 4s}}
resources:
  stock: {kind: stock, initial: 20}
expect: {outcome: ok}
