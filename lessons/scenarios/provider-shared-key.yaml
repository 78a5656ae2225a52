id: provider-shared-key
title:
  en: A shared idempotency key stops a card charge
  ms: Key idempotensi yang sama menghalang caj kad kedua
  zh: 相同的幂等键挡住重复扣款
summary:
  en: A pauses past its TTL, but both clients send the payment’s id as their idempotency key. The provider charges the card once.
  ms: A terjeda melebihi TTL, tetapi kedua-dua klien menghantar id bayaran sebagai key idempotensi. Penyedia mengecaj kad sekali sahaja.
  zh: A 停顿超过 TTL，但两个客户端都用支付记录的 id 作幂等键。支付服务商只扣款一次。
cluster: {single: {}}
network: {latency: 1ms..2ms}
lock: {kind: token, ttl: 10s, retries: 100}
clients:
  - {id: A, work: {on: card-42, takes: 3s, write_at: 2s, idempotency_key: payment-7}}
  - {id: B, start: 11s, work: {on: card-42, takes: 2s, write_at: 1s, idempotency_key: payment-7}}
resources:
  card-42: {kind: provider}
faults:
  - {when: {kind: phase, who: A, phase: write}, pause: {client: A, for: 12s}}
expect: {outcome: guarded}
