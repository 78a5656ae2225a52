id: flash-sale
title:
  en: A flash sale under a Redisson lock
  ms: Jualan kilat dengan kunci Redisson
  zh: 用 Redisson 锁保护秒杀
summary:
  en: One phone is left. A holds the lock and sells it. B waits for the release by pub/sub, acquires the lock and finds the phone sold out.
  ms: Tinggal satu telefon. A memegang kunci dan menjualnya. B menunggu melalui pub/sub sehingga kunci dilepaskan, memperolehnya dan mendapati stok sudah habis.
  zh: 手机只剩一台。A 持有锁并把它卖出。B 通过发布订阅等到锁释放，获取锁后发现已经售罄。
cluster: {single: {}}
network: {latency: 1ms..2ms}
lock: {profile: redisson}
clients:
  - {id: A, work: {on: phones, takes: 500ms, write_at: 400ms}}
  - {id: B, start: 100ms, work: {on: phones, takes: 500ms, write_at: 400ms}}
resources:
  phones: {kind: stock, initial: 1}
expect: {outcome: ok}
