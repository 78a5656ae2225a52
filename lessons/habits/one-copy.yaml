id: one-copy
order: 15
profiles: [redisson]
scenario: habit-one-copy
title:
  en: One replica’s acknowledgement is not enough
  ms: Pengesahan satu replika tidak mencukupi
  zh: 只有一个从节点确认并不够
habit:
  en: "After acquiring the lock on the primary, the library waits up to 1 s for all connected replicas, then proceeds if even one has acknowledged it. With none connected, it does not wait. A different replica that lacks the key can still be promoted."
  ms: "Selepas memperoleh kunci pada induk, pustaka menunggu semua replika yang bersambung sehingga 1 s, kemudian meneruskan kerja walaupun hanya satu yang mengesahkannya. Jika tiada replika bersambung, ia tidak menunggu. Replika lain yang tiada key itu masih boleh dinaikkan."
  zh: "在主节点上获取锁后，库最多等待 1 秒让所有在线从节点确认，但只要有一个确认就算成功；没有从节点在线时则不等待。被提升的仍可能是另一个没有该键的从节点。"
right:
  en: "Require an acknowledgement from every replica that could be promoted, accepting that no lock can be acquired while one is down. Alternatively, have the resource reject stale holders with a fencing token. Replication is not consensus."
  ms: "Wajibkan pengesahan semua replika yang boleh dinaikkan, walaupun kunci tidak dapat diperoleh semasa salah satunya gagal. Atau, pastikan sumber menolak pemegang lapuk dengan token pagar. Replikasi bukan konsensus."
  zh: "要求所有可能被提升的从节点确认，代价是任一从节点故障时都无法加锁；或者由资源端通过防护令牌拒绝旧的持有者。主从复制不等于共识。"
releases:
  en: "Reproduced with Redisson 4.7.0, and found in its source since 2024. A client that finds no replica at its first lock does not wait for one that connects later. Version 3.17 returned an error unless all replicas acknowledged the lock. Issue 5256 notes that a replica without the lock may be promoted. RFencedLock issues fencing tokens that a resource can check."
  ms: "Dihasilkan semula dengan Redisson 4.7.0, dan ditemui dalam kod sumbernya sejak 2024. Jika tiada replika ketika klien pertama kali memperoleh kunci, klien itu juga tidak menunggu replika yang bersambung kemudian. Versi 3.17 memulangkan ralat kecuali semua replika mengesahkan kunci. Isu 5256 menyebut bahawa replika tanpa kunci boleh dinaikkan. RFencedLock mengeluarkan token pagar yang boleh disemak oleh sumber."
  zh: "已在 Redisson 4.7.0 上复现，2024 年以来的源码均如此。如果客户端首次加锁时没有从节点，之后连上的从节点它也不会等待。3.17 要求所有从节点确认，否则报错。issue 5256 指出没有锁的从节点可能被提升。RFencedLock 可生成供资源端校验的防护令牌。"
cure:
  lock.wait.replicas: "3"
