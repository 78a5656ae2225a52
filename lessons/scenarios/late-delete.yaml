id: late-delete
title:
  en: An operator deletes the next holder’s lock
  ms: Operator memadam kunci pemegang seterusnya
  zh: 运维误删了下一个持有者的锁
summary:
  en: A crashes, and an operator decides to delete its key. By the time the DEL arrives, the key has expired and B holds the lock. C gets in too, and both charge the invoice.
  ms: A ranap, dan operator memutuskan untuk memadam key-nya. Apabila DEL tiba, key itu sudah luput dan B sedang memegang kunci. C turut masuk, dan kedua-duanya mengenakan caj.
  zh: A 崩溃后，运维决定删除它的键。DEL 到达时，原来的键已经过期，锁在 B 手里。C 随即也获取了锁，两者都执行了扣款。
cluster: {single: {}}
network: {latency: 1ms..2ms}
lock: {kind: token, ttl: 30s, retries: 10, retry_delay: 4s, retry_jitter: 0s}
clients:
  - {id: A, work: {on: invoice-42, takes: 8s, write_at: 7s}}
  - {id: B, start: 19s, work: {on: invoice-42, takes: 8s, write_at: 7s}}
  - {id: C, start: 20s, work: {on: invoice-42, takes: 8s, write_at: 7s}}
resources:
  invoice-42: {kind: ledger}
faults:
  - {at: 1s, crash: {client: A}}
  - {at: 21s, command: {node: n1, args: [GET, "lock:invoice-42"]}}
  - {at: 34s, command: {node: n1, args: [DEL, "lock:invoice-42"]}}
expect: {outcome: broken, rules: [mutual-exclusion, double-charge]}
