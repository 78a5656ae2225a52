id: paused-writer
title:
  en: A GC pause causes a lost update
  ms: Jeda GC menyebabkan kemas kini hilang
  zh: GC 停顿导致更新丢失
summary:
  en: A reads the file, checks its 10 s lock at 2 s and pauses until 14 s. B acquires the lock at 11 s and writes at 12 s. A’s stale write then overwrites B’s.
  ms: A membaca fail, menyemak kunci 10 s miliknya pada 2 s dan terjeda sehingga 14 s. B memperoleh kunci pada 11 s dan menulis pada 12 s. Penulisan lapuk A kemudian menimpa penulisan B.
  zh: A 读取文件，在第 2 秒确认 10 秒的锁仍有效，随后停顿到第 14 秒。B 在第 11 秒获取锁，第 12 秒写入。A 的陈旧写入覆盖了 B 的更新。
network: {latency: 1ms..2ms}
lock: {kind: consensus, ttl: 10s, watchdog: none, retries: 0}
clients:
  - {id: A, work: {on: report, takes: 3s, write_at: 2s}}
  - {id: B, start: 11s, work: {on: report, takes: 2s, write_at: 1s}}
resources:
  report: {kind: file}
faults:
  - {when: {kind: phase, who: A, phase: write}, pause: {client: A, for: 12s}}
expect: {outcome: broken, rules: [mutual-exclusion, lost-update]}
