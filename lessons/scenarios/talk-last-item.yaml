id: talk-last-item
title:
  en: Two servers and the last item
  ms: Dua pelayan dan unit terakhir
  zh: 两台服务器与最后一件商品
summary:
  en: A and B each have an order for the last item. A sells it, and B finds it sold out.
  ms: A dan B masing-masing menerima pesanan untuk unit terakhir. A menjualnya, dan B mendapati stok sudah habis.
  zh: A 和 B 都接到了最后一件商品的订单。A 卖出商品，B 发现已售罄。
cluster: {single: {}}
network: {latency: 2ms}
lock: {kind: token, ttl: 30s, retries: 10, retry_delay: 1s, retry_jitter: 0s}
clients:
  - {id: A, start: 1s, work: {on: stock, takes: 5s}}
  - {id: B, start: 3.5s, work: {on: stock, takes: 1s}}
resources:
  stock: {kind: stock, initial: 1}
expect: {outcome: ok}
