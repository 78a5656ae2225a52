id: S24
title:
  en: "FLUSHALL or eviction on one node"
  ms: "FLUSHALL atau penyingkiran key pada satu nod"
  zh: "单个节点执行 FLUSHALL 或淘汰键"
summary:
  en: "A holds the lock on every node. At 1 s, one node loses all its keys. B starts at 2 s."
  ms: "A memegang kunci pada semua nod. Pada 1 s, satu nod kehilangan semua key. B bermula pada 2 s."
  zh: "A 锁住了所有节点。第 1 秒，一个节点的键全部丢失。B 在第 2 秒启动。"
needs: [key]
story:
  clients:
    - {id: B, start: 2s, work: {on: invoice-42, takes: 2s, write_at: 1s}}
  faults:
    - {at: 1s, flush: {node: n1}}
on:
  sharded:
    faults: [{at: 1s, flush: {node: n3}}]
assumed:
  - for: [FC]
    en: "Only one primary stores the key, and that one loses it."
    ms: "Hanya satu induk menyimpan key itu, dan induk itulah yang kehilangannya."
    zh: "只有一个主节点保存这个键，丢失数据的正是它。"
