id: hung-holder
title:
  en: A hung job keeps its lock
  ms: Tugas yang tergantung terus memegang kunci
  zh: 任务卡死，锁却一直不放
summary:
  en: A’s job hangs for 50 s, and its watchdog keeps renewing the 30 s lock. B retries for about 25 s and gives up.
  ms: Tugas A tergantung selama 50 s, dan pengawasnya (watchdog) terus memperbaharui kunci 30 s itu. B mencuba semula selama kira-kira 25 s, kemudian berhenti.
  zh: A 的任务卡住 50 秒，看门狗一直在为这把 30 秒的锁续期。B 重试约 25 秒后放弃。
cluster: {single: {}}
network: {latency: 1ms..2ms}
lock: {kind: watchdog, ttl: 30s, retries: 5, retry_delay: 5s, retry_jitter: 0s}
clients:
  - {id: A, work: {on: invoice-42, takes: 2s, write_at: 1500ms, look: after}}
  - {id: B, start: 3s, work: {on: invoice-42, takes: 2s, write_at: 1500ms}}
resources:
  invoice-42: {kind: ledger}
faults:
  - {at: 1s, stall: {client: A, for: 50s}}
expect: {outcome: stuck}
