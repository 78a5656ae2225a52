id: provider-forgets
title:
  en: A provider forgets an idempotency key
  ms: Penyedia melupakan key idempotensi
  zh: 支付服务商清除了幂等键
summary:
  en: The provider keeps idempotency keys for 24 hours. A’s request waits in a queue for 25 hours, so it counts as a new payment.
  ms: Penyedia menyimpan key idempotensi selama 24 jam. Permintaan A tersangkut dalam baris gilir selama 25 jam, lalu dikira sebagai bayaran baharu.
  zh: 支付服务商只保留幂等键 24 小时。A 的请求在队列里滞留了 25 小时，因此被当作一笔新的支付。
cluster: {single: {}}
network: {latency: 1ms..2ms}
lock: {kind: token, ttl: 10s, retries: 100}
clients:
  - {id: A, work: {on: card-42, takes: 3s, write_at: 2s, idempotency_key: payment-7}}
  - {id: B, start: 11s, work: {on: card-42, takes: 2s, write_at: 1s, idempotency_key: payment-7}}
resources:
  card-42: {kind: provider, forget_keys_after: 24h}
faults:
  - {when: {kind: phase, who: A, phase: write}, delay: {msg: A/1/write>card-42, by: 25h}}
expect: {outcome: broken, rules: [double-charge]}
