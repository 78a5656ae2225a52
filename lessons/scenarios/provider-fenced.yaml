id: provider-fenced
title:
  en: Fencing cannot stop a card charge
  ms: Token pagar tidak menghalang caj kad
  zh: 防护令牌挡不住银行卡扣款
summary:
  en: A pauses past its TTL and sends a stale fencing token. The payment provider ignores the token and charges the card again.
  ms: A terjeda melebihi TTL lalu menghantar token pagar yang lapuk. Penyedia pembayaran mengabaikan token itu dan mengecaj kad sekali lagi.
  zh: A 停顿超过 TTL，随后发出旧的防护令牌。支付服务商不检查令牌，再次从银行卡扣款。
cluster: {single: {}}
network: {latency: 1ms..2ms}
lock: {kind: token, ttl: 10s, fence: atomic, fence_on_read: true, retries: 100}
clients:
  - {id: A, work: {on: card-42, takes: 3s, write_at: 2s}}
  - {id: B, start: 11s, work: {on: card-42, takes: 2s, write_at: 1s}}
resources:
  card-42: {kind: provider}
faults:
  - {when: {kind: phase, who: A, phase: write}, pause: {client: A, for: 12s}}
expect: {outcome: broken, rules: [double-charge]}
