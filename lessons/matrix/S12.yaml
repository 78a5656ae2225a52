id: S12
title:
  en: "A node restarts empty (lock on 3 of 5)"
  ms: "Nod bermula semula tanpa data (kunci di 3/5 nod)"
  zh: "节点重启丢数据（5 个节点中 3 个有锁）"
summary:
  en: "A node that stores A’s lock crashes at 1 s and restarts 100 ms later without persistence. With Redlock, A holds exactly three nodes. B starts at 2 s."
  ms: "Nod yang menyimpan kunci A ranap pada 1 s dan bermula semula 100 ms kemudian tanpa persistensi. Dengan Redlock, A memegang tepat tiga nod. B bermula pada 2 s."
  zh: "存有 A 的锁的节点在第 1 秒崩溃，100 毫秒后重启，未开启持久化。使用红锁时，A 恰好锁住三个节点。B 在第 2 秒启动。"
overview: true
needs: [lock]
story:
  clients:
    - {id: B, start: 2s, work: {on: invoice-42, takes: 2s, write_at: 1s}}
on:
  single:
    faults: [{at: 1s, crash: {node: n1, data: policy, restart: 100ms}}]
  replicated:
    faults: [{at: 1s, crash: {node: n1, data: policy, restart: 100ms}}]
  sharded:
    faults: [{at: 1s, crash: {node: n3, data: policy, restart: 100ms}}]
  independent:
    faults:
      - {at: 0ms, partition: {cut: [[A], [n4, n5]]}}
      - {when: {kind: hold, who: A}, heal: all}
      - {at: 1s, crash: {node: n3, data: policy, restart: 100ms}}
  consensus:
    faults: [{at: 1s, crash: {node: c1, restart: 100ms}}]
  database:
    faults: [{at: 1s, crash: {node: db1, restart: 100ms}}]
assumed:
  - for: [A, B, C, D, D+, DI, E]
    en: "The only node restarts."
    ms: "Satu-satunya nod dimulakan semula."
    zh: "重启的是唯一的节点。"
  - for: [F, F+]
    en: "The primary restarts before Sentinel detects the failure."
    ms: "Induk bermula semula sebelum Sentinel mengesan kegagalan."
    zh: "主节点在哨兵发现故障前就完成了重启。"
  - for: [K, KF]
    en: "One member restarts and recovers every acknowledged write from disk."
    ms: "Satu ahli bermula semula dan memulihkan semua penulisan yang disahkan daripada cakera."
    zh: "一个成员重启，并从磁盘恢复所有已确认的写入。"
  - for: [P]
    en: "A restart keeps committed data and ends every session."
    ms: "Selepas dihidupkan semula, data yang telah di-commit kekal dan semua sesi tamat."
    zh: "重启会保留已提交的数据，并结束所有会话。"
  - for: [FC]
    en: "The key’s primary restarts before the cluster detects the failure."
    ms: "Induk bagi key itu dimulakan semula sebelum kluster mengesan kegagalan."
    zh: "键所在的主节点在集群发现故障之前就已重启。"
