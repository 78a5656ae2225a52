id: S13
title:
  en: "A node restarts empty (lock on 5 of 5)"
  ms: "Nod bermula semula tanpa data (kunci di 5/5 nod)"
  zh: "节点重启丢数据（5 个节点都有锁）"
summary:
  en: "A holds the lock on every node. One crashes at 1 s and restarts 100 ms later without persistence. B starts at 2 s."
  ms: "A memegang kunci pada semua nod. Satu nod ranap pada 1 s dan bermula semula 100 ms kemudian tanpa persistensi. B bermula pada 2 s."
  zh: "A 锁住了所有节点。其中一个在第 1 秒崩溃，100 毫秒后重启，未开启持久化。B 在第 2 秒启动。"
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
    faults: [{at: 1s, crash: {node: n3, data: policy, restart: 100ms}}]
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
