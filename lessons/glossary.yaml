# Glossary terms. Write names and forms as they appear mid-sentence.
# The Chinese page is ordered by the pinyin in `sort`.

# Words that contain a term but have a different meaning.
besides:
  en: [Node.js, 10 tokens]
  ms: [cubaan semula, 10 token]
  zh: [关键, 按键, 键盘, 枚令牌]

terms:
  - id: mutual-exclusion
    lesson: why-a-distributed-lock
    en: {name: mutual exclusion, means: "The guarantee that at most one client is in the critical section at a time."}
    ms: {name: pengecualian bersama, means: "Jaminan bahawa paling banyak satu klien berada dalam bahagian kritikal pada satu masa."}
    zh: {name: 互斥, sort: hu chi, means: "同一时刻最多只有一个客户端处于临界区。"}

  - id: critical-section
    lesson: why-a-distributed-lock
    en: {name: critical section, forms: [critical sections], means: "The code between acquiring and releasing a lock, which only one client should run at a time."}
    ms: {name: bahagian kritikal, means: "Kod di antara memperoleh dengan melepaskan kunci, yang patut dijalankan oleh satu klien sahaja pada satu masa."}
    zh: {name: 临界区, sort: lin jie qu, means: "获取锁和释放锁之间的代码，同一时刻只应由一个客户端执行。"}

  - id: mutex
    lesson: why-a-distributed-lock
    en: {name: mutex, forms: [mutexes], means: "A lock in the memory of one process. It has no effect on other processes."}
    ms: {name: mutex, means: "Kunci dalam memori satu proses. Ia tidak memberi kesan kepada proses lain."}
    zh: {name: 互斥锁, forms: [互斥量], sort: hu chi suo, means: "进程内存中的锁，对其他进程不起作用。"}

  - id: race-condition
    lesson: why-a-distributed-lock
    en: {name: race condition, forms: [race conditions], means: "A bug whose outcome depends on how concurrent operations interleave, even though each is correct on its own."}
    ms: {name: race condition, means: "Pepijat yang hasilnya bergantung pada urutan operasi serentak, walaupun setiap operasi itu sendiri betul."}
    zh: {name: 竞态条件, sort: jing tai tiao jian, means: "每个操作单独看都正确，结果却取决于并发执行先后顺序的缺陷。"}

  - id: cache-stampede
    lesson: cache-stampede
    en: {name: cache stampede, forms: [cache stampedes], means: "A load spike caused by many clients rebuilding the same expired cache entry at once."}
    ms: {name: cache stampede, means: "Lonjakan beban apabila banyak klien membina semula entri cache luput yang sama secara serentak."}
    zh: {name: 缓存击穿, sort: huan cun ji chuan, means: "热点缓存过期后，大量客户端同时重建它，导致负载骤增。"}

  - id: request-coalescing
    lesson: cache-stampede#promise
    en: {name: request coalescing, means: "Letting concurrent requests for the same key share one running query. It is also called singleflight."}
    ms: {name: penggabungan permintaan, means: "Membiarkan permintaan serentak bagi key yang sama berkongsi satu pertanyaan yang sedang berjalan. Ia juga dipanggil singleflight."}
    zh: {name: 请求合并, sort: qing qiu he bing, means: "让同一个键的并发请求共用一次正在执行的查询，也叫 singleflight。"}

  - id: soft-expiry
    lesson: cache-stampede#soft-expiry
    en: {name: soft expiry, means: "A time stored inside a cached value. After it, the value is still served while one request refreshes it."}
    ms: {name: luput lembut, means: "Masa yang disimpan di dalam nilai cache. Selepas masa itu, nilai masih diberikan sementara satu permintaan menyegarkannya."}
    zh: {name: 逻辑过期, sort: luo ji guo qi, means: "把过期时间存在缓存值里。到期后仍然返回旧值，同时由一个请求负责刷新。"}

  - id: cache-aside
    lesson: cache-aside#stale-set
    en: {name: cache-aside, means: "A pattern in which readers fill the cache after a miss, and writers delete the key after they commit."}
    ms: {name: cache-aside, means: "Corak yang pembacanya mengisi cache apabila nilai tiada, dan penulisnya memadam key selepas commit."}
    zh: {name: 旁路缓存, sort: pang lu huan cun, means: "一种缓存模式：读请求未命中时回填缓存，写请求提交后删除缓存。"}

  - id: stale-read
    lesson: cache-aside#stale-read
    en: {name: stale read, forms: [stale reads], means: "A read that returns a value older than a write that finished before the read began."}
    ms: {name: bacaan lapuk, means: "Bacaan yang memulangkan nilai lebih lama daripada penulisan yang selesai sebelum bacaan itu bermula."}
    zh: {name: 陈旧读取, sort: chen jiu du qu, means: "某次写入在读请求开始前就已完成，读到的值却比它旧。"}

  - id: double-delete
    lesson: cache-aside#double-delete
    en: {name: delayed double delete, means: "Deleting a cached key before a commit and again some time after it. A reader that outlasts the delay can still cache the old value."}
    ms: {name: pemadaman berganda tertunda, means: "Memadam key cache sebelum commit dan sekali lagi sebentar selepasnya. Pembaca yang lebih lambat masih boleh menyimpan nilai lama."}
    zh: {name: 延迟双删, sort: yan chi shuang shan, means: "提交前删一次缓存，提交后等一会儿再删一次。比这段延迟更慢的读请求仍会回填旧值。"}

  - id: write-through
    lesson: write-through
    en: {name: write-through, means: "A pattern in which a writer updates both the database and the cache before it answers."}
    ms: {name: write-through, means: "Corak yang penulisnya mengemas kini pangkalan data dan cache sebelum menjawab."}
    zh: {name: 写穿缓存, sort: xie chuan huan cun, means: "一种缓存模式：写请求更新完数据库和缓存之后才响应。"}

  - id: write-behind
    lesson: write-through#q-write-behind
    en: {name: write-behind, means: "A pattern in which a writer answers once the cache has the value, and the database is updated later."}
    ms: {name: write-behind, means: "Corak yang penulisnya menjawab sebaik sahaja cache menerima nilai, dan pangkalan data dikemas kini kemudian."}
    zh: {name: 异步回写, sort: yi bu hui xie, means: "一种缓存模式：写入缓存后立即响应，稍后再更新数据库。"}

  - id: node
    lesson: the-first-lock
    en: {name: node, forms: [nodes], means: "One server in a distributed system. In this course, it is usually a Redis server."}
    ms: {name: nod, means: "Satu pelayan dalam sistem teragih. Dalam kursus ini, biasanya pelayan Redis."}
    zh: {name: 节点, sort: jie dian, means: "分布式系统中的一台服务器，在本课程中通常指一个 Redis 实例。"}

  - id: lock-key
    lesson: the-first-lock
    except_in: [patterns]
    en: {name: lock key, forms: [lock keys, key, keys], means: "The Redis key that represents a lock. Its value is the holder’s token."}
    ms: {name: key kunci, forms: [key], means: "Key Redis yang mewakili kunci. Nilainya ialah token pemegang."}
    zh: {name: 锁键, forms: [键], sort: suo jian, means: "代表一把锁的 Redis 键，值是持有者的令牌。"}

  - id: token
    lesson: the-first-lock
    except_in: [patterns]
    en: {name: token, forms: [tokens], means: "A random value that identifies the owner of a lock. Unlike a fencing token, it has no order."}
    ms: {name: token, means: "Nilai rawak yang membuktikan siapa pemilik kunci. Berbeza daripada token pagar, nilainya tiada urutan."}
    zh: {name: 令牌, sort: ling pai, means: "标识锁持有者的随机值。与防护令牌不同，它分不出先后。"}

  - id: atomic
    lesson: releasing-safely
    en: {name: atomic, forms: [atomically], means: "Executed as one indivisible step. Redis runs each command and each Lua script atomically."}
    ms: {name: atomik, forms: [secara atomik], means: "Dilaksanakan sebagai satu langkah tanpa gangguan. Redis menjalankan setiap perintah dan skrip Lua secara atomik."}
    zh: {name: 原子, forms: [原子地, 原子操作, 原子性], sort: yuan zi, means: "作为一个整体执行，中间不会插入其他操作。Redis 的单条命令和 Lua 脚本都是原子执行的。"}

  - id: foreign-release
    lesson: releasing-safely
    en: {name: foreign release, forms: [foreign releases], means: "Deleting a lock that another client now holds. An atomic compare-and-delete prevents it."}
    ms: {name: memadam kunci klien lain, forms: [foreign release], means: "Klien melepaskan kunci yang sudah beralih kepada klien lain. Untuk mencegahnya, banding token dan padam key secara atomik."}
    zh: {name: 误删锁, forms: [误删, 误释放], sort: wu shan suo, means: "删除了其他客户端持有的锁。原子地校验令牌再删除，就能避免。"}

  - id: ttl
    lesson: how-long
    en: {name: TTL, forms: [TTLs, time to live], means: "Time to live: how long a key lasts unless it is renewed. It limits how long a crashed holder blocks other clients."}
    ms: {name: TTL, means: "Tempoh sebelum key luput jika tidak diperbaharui. Ia mengehadkan tempoh klien lain tersekat selepas pemegang ranap."}
    zh: {name: TTL, forms: [过期时间], means: "过期时间，即键在不续期的情况下保留多久。它决定了持有者崩溃后，其他客户端最多被阻塞多久。"}

  - id: p99
    lesson: how-long#choose
    en: {name: p99, means: "The 99th percentile: 99% of operations finish within this time."}
    ms: {name: p99, means: "Persentil ke-99: 99% operasi selesai dalam tempoh ini."}
    zh: {name: p99, means: "第 99 百分位数，即 99% 的操作都能在这个时间内完成。"}

  - id: deadlock
    lesson: the-first-lock
    en: {name: deadlock, forms: [deadlocks], means: "A state in which clients wait forever for a lock, for example because it has no TTL and its holder crashed."}
    ms: {name: deadlock, means: "Keadaan apabila klien menunggu kunci selama-lamanya, contohnya kerana kunci tiada TTL dan pemegangnya ranap."}
    zh: {name: 死锁, sort: si suo, means: "客户端永远等不到锁的状态，例如锁没有过期时间，而持有者又崩溃了。"}

  - id: semaphore
    lesson: shared-locks#permits
    en: {name: semaphore, forms: [semaphores], means: "A lock that admits a fixed number of clients at once. Each holds one permit."}
    ms: {name: semafor, means: "Kunci yang membenarkan bilangan klien yang tetap masuk serentak. Setiap klien memegang satu permit."}
    zh: {name: 信号量, sort: xin hao liang, means: "允许固定数量的客户端同时进入的锁，每个客户端持有一个许可。"}

  - id: read-write-lock
    lesson: shared-locks#readers
    en: {name: read-write lock, forms: [read-write locks], means: "A lock that admits any number of readers, or one writer."}
    ms: {name: kunci baca-tulis, means: "Kunci yang membenarkan seberapa ramai pembaca, atau satu penulis."}
    zh: {name: 读写锁, sort: du xie suo, means: "允许任意多个读者，或者一个写者的锁。"}

  - id: safety
    lesson: the-first-lock#no-ttl
    en: {name: safety, means: "The guarantee that nothing bad happens. For a lock, two clients never hold it at the same time."}
    ms: {name: keselamatan, forms: [safety], means: "Jaminan bahawa perkara buruk tidak berlaku. Bagi kunci, dua klien tidak pernah memegangnya serentak."}
    zh: {name: 安全性, sort: an quan xing, means: "保证坏事不会发生。对锁来说，就是不会有两个客户端同时持有它。"}

  - id: liveness
    lesson: the-first-lock#no-ttl
    en: {name: liveness, means: "The guarantee that something good eventually happens. For a lock, it becomes available again, even after its holder crashes."}
    ms: {name: liveness, means: "Jaminan bahawa kerja akhirnya dapat diteruskan. Bagi kunci, ia akan bebas semula walaupun pemegangnya ranap."}
    zh: {name: 活性, sort: huo xing, means: "保证好事终会发生。对锁来说，就是即使持有者崩溃，锁最终也能被再次获取。"}

  - id: timeout
    lesson: redlock-in-five-steps#ask
    en: {name: timeout, forms: [timeouts], means: "The longest a client waits for a reply. A request that times out may still have been executed."}
    ms: {name: tamat masa, forms: [had masa], means: "Had tempoh klien menunggu balasan. Permintaan yang tamat masa mungkin sudah pun dilaksanakan."}
    zh: {name: 超时, sort: chao shi, means: "客户端等待响应的时间上限。请求超时，并不代表它没有被执行。"}

  - id: attempt
    lesson: using-a-library
    except_in: [patterns]
    en: {name: attempt, forms: [attempts], means: "One try at acquiring a lock: the client sends a request to each node and counts the replies."}
    ms: {name: cubaan, means: "Satu usaha untuk memperoleh kunci: klien menghantar permintaan kepada setiap nod dan mengira balasannya."}
    zh: {name: 尝试, sort: chang shi, means: "一次加锁过程：向每个节点发送请求，再统计响应。"}

  - id: retry-delay
    lesson: using-a-library#four-numbers
    en: {name: retry delay, forms: [retry delays], means: "How long a client waits between a failed attempt and the next one."}
    ms: {name: sela cubaan semula, means: "Tempoh klien menunggu selepas cubaan gagal sebelum mencuba lagi."}
    zh: {name: 重试间隔, sort: chong shi jian ge, means: "一次尝试失败后，到下一次尝试之前的等待时间。"}

  - id: jitter
    lesson: using-a-library#four-numbers
    en: {name: jitter, means: "Random variation in a retry delay or a TTL, so that clients do not retry, and keys do not expire, at the same moment."}
    ms: {name: jitter, means: "Perubahan rawak pada sela cubaan semula atau TTL, supaya klien tidak mencuba serentak dan key tidak luput serentak."}
    zh: {name: 抖动, sort: dou dong, means: "给重试间隔或 TTL 加上的随机量，避免客户端同时重试或键同时过期。"}

  - id: cache-avalanche
    lesson: thundering-herds#avalanche
    en: {name: cache avalanche, means: "A load spike on the database when many cached keys expire or are lost at the same time."}
    ms: {name: cache avalanche, means: "Lonjakan beban pada pangkalan data apabila banyak key cache luput atau hilang serentak."}
    zh: {name: 缓存雪崩, sort: huan cun xue beng, means: "大量缓存同时过期或丢失，导致数据库负载骤增。"}

  - id: cache-penetration
    lesson: thundering-herds#penetration
    en: {name: cache penetration, means: "Requests for rows that do not exist. Nothing is cached for them, so each one reaches the database."}
    ms: {name: cache penetration, means: "Permintaan untuk baris yang tidak wujud. Tiada apa-apa yang dicache, jadi setiap satu sampai ke pangkalan data."}
    zh: {name: 缓存穿透, sort: huan cun chuan tou, means: "请求的记录不存在，缓存里也就没有它，于是每个请求都落到数据库上。"}

  - id: negative-caching
    lesson: thundering-herds#penetration
    en: {name: negative caching, means: "Caching the fact that a row does not exist, usually with a short TTL."}
    ms: {name: cache negatif, means: "Menyimpan fakta bahawa sesuatu baris tidak wujud dalam cache, biasanya dengan TTL yang pendek."}
    zh: {name: 空值缓存, sort: kong zhi huan cun, means: "把“记录不存在”这个结果也缓存起来，TTL 通常较短。"}

  - id: bloom-filter
    lesson: thundering-herds#bloom
    en: {name: Bloom filter, forms: [Bloom filters], means: "A compact set that reports whether an item is certainly absent or probably present."}
    ms: {name: penapis Bloom, means: "Set padat yang menunjukkan sama ada sesuatu item pasti tiada atau mungkin ada."}
    zh: {name: 布隆过滤器, sort: bu long guo lv qi, means: "一种紧凑的集合，能判断某个元素一定不存在，或者可能存在。"}

  - id: backoff
    lesson: using-a-library#four-numbers
    en: {name: backoff, means: "Waiting before a retry to reduce load. Exponential backoff multiplies the delay after each failure."}
    ms: {name: backoff, means: "Menunggu sebelum mencuba semula untuk mengurangkan beban. Backoff eksponen menggandakan sela setiap kali gagal."}
    zh: {name: 退避, sort: tui bi, means: "重试之前先等待，以降低负载。指数退避会在每次失败后成倍增加间隔。"}

  - id: split-vote
    lesson: redlock-in-five-steps#let-go
    en: {name: split vote, forms: [split votes], means: "An outcome in which several clients each lock some nodes and none reaches a quorum."}
    ms: {name: undi berpecah, forms: [split vote], means: "Keadaan apabila beberapa klien mengunci sebahagian nod dan tiada yang mencapai kuorum."}
    zh: {name: 选票瓜分, forms: [选票分散, 分票], sort: xuan piao gua fen, means: "多个客户端各锁住一部分节点，谁都没有过半。"}

  - id: quorum
    lesson: redlock-in-five-steps#why-five
    en: {name: quorum, forms: [quorums, majority, majorities], means: "The number of nodes that must agree. Redlock needs a majority (N/2 + 1), because any two majorities share a node."}
    ms: {name: kuorum, forms: [majoriti], means: "Bilangan nod yang mesti bersetuju. Redlock memerlukan majoriti (N/2 + 1), kerana mana-mana dua majoriti berkongsi satu nod."}
    zh: {name: 多数派, forms: [半数以上, 过半数], sort: duo shu pai, means: "必须达成一致的节点数。红锁要求半数以上（N/2 + 1），因为任意两个多数派必有公共节点。"}

  - id: validity
    lesson: redlock-in-five-steps#count
    en: {name: validity time, forms: [validity], means: "How long a client can rely on its lock: the TTL minus the time spent acquiring it and the drift allowance."}
    ms: {name: tempoh sah, means: "Tempoh klien boleh bergantung pada kuncinya: TTL ditolak masa memperoleh kunci dan margin hanyutan."}
    zh: {name: 有效期, sort: you xiao qi, means: "客户端可以放心使用锁的时长，等于 TTL 减去加锁耗时和漂移余量。"}

  - id: drift
    lesson: redlock-in-five-steps#count
    en: {name: drift allowance, forms: [drift], means: "A safety margin for clocks that run at different rates, commonly 1% of the TTL plus 2 ms."}
    ms: {name: margin hanyutan, forms: [hanyutan], means: "Margin keselamatan untuk jam yang berbeza kadarnya, lazimnya 1% daripada TTL ditambah 2 ms."}
    zh: {name: 漂移余量, forms: [漂移], sort: piao yi yu liang, means: "为各时钟速率不一致而预留的安全余量，通常取 TTL 的 1% 再加 2 毫秒。"}

  - id: redlock
    lesson: redlock-in-five-steps
    en: {name: Redlock, means: "A client-side algorithm that acquires a lock on a majority of independent Redis nodes within the TTL."}
    ms: {name: Redlock, means: "Algoritma di pihak klien yang memperoleh kunci pada majoriti nod Redis yang bebas sebelum TTL tamat."}
    zh: {name: 红锁, forms: [Redlock], sort: hong suo, means: "一种客户端算法：在 TTL 之内锁住半数以上相互独立的 Redis 节点，才算加锁成功。"}

  - id: lease
    lesson: how-long
    except_in: [patterns]
    en: {name: lease, forms: [leases], means: "A lock granted for a limited time. It expires whether or not the holder has finished."}
    ms: {name: pajakan, forms: [lease], means: "Kunci yang diberikan untuk tempoh terhad. Ia luput sama ada pemegangnya sudah selesai atau belum."}
    zh: {name: 租约, sort: zu yue, means: "有期限的锁。无论持有者是否执行完毕，到期都会失效。"}

  - id: renewal
    lesson: the-watchdog
    except_in: [patterns]
    en: {name: renewal, forms: [renewals, renew, renews, renewed, renewing], means: "Resetting a lock’s TTL, provided that the key still contains the holder’s token. Also called extension."}
    ms: {name: pembaharuan, forms: [memperbaharui, memperbaharuinya, diperbaharui], means: "Menetapkan semula TTL kunci, asalkan key masih menyimpan token pemegang."}
    zh: {name: 续期, sort: xu qi, means: "确认键里仍是自己的令牌后，重置锁的过期时间。"}

  - id: watchdog
    lesson: the-watchdog
    en: {name: watchdog, forms: [watchdogs], means: "A background timer that renews a lock while the holder’s process is running, even if the work is stuck."}
    ms: {name: pengawas, forms: [watchdog], means: "Pemasa latar belakang yang memperbaharui kunci selagi proses pemegang berjalan, walaupun kerjanya tersangkut."}
    zh: {name: 看门狗, sort: kan men gou, means: "负责自动续期的后台定时器。只要持有者进程还在运行就会续期，即使业务已经卡住。"}

  - id: event-loop
    lesson: the-watchdog
    en: {name: event loop, means: "The loop that runs JavaScript callbacks in Node.js, one at a time. Slow synchronous code blocks it, which delays every timer."}
    ms: {name: event loop, means: "Gelung yang menjalankan fungsi JavaScript satu demi satu dalam Node.js. Kod segerak yang lambat menyekatnya dan melewatkan semua pemasa."}
    zh: {name: 事件循环, sort: shi jian xun huan, means: "Node.js 逐个执行 JavaScript 回调的机制。耗时的同步代码会阻塞它，使所有定时器推迟。"}

  - id: reentrant
    lesson: the-watchdog
    en: {name: reentrant lock, forms: [reentrant locks, reentrant, re-entrant lock, re-entrant locks, re-entrant], means: "A lock that its holder can acquire again. It becomes free after a matching number of releases."}
    ms: {name: kunci reentrant, forms: [kunci reentran, reentran], means: "Kunci yang boleh diperoleh lagi oleh pemegangnya. Ia bebas selepas dilepaskan sebanyak kali ia diperoleh."}
    zh: {name: 可重入锁, forms: [可重入, 重入], sort: ke chong ru suo, means: "持有者可以重复获取的锁。加锁几次就要解锁几次，锁才真正释放。"}

  - id: single-point-of-failure
    lesson: one-node-is-not-enough
    en: {name: single point of failure, means: "A component whose failure stops the whole system, such as a lone Redis server."}
    ms: {name: titik kegagalan tunggal, means: "Komponen yang melumpuhkan seluruh sistem apabila gagal, seperti satu-satunya pelayan Redis."}
    zh: {name: 单点故障, sort: dan dian gu zhang, means: "某个组件一旦失效，整个系统就不可用，例如只部署一台 Redis。"}

  - id: replication
    lesson: one-node-is-not-enough
    en: {name: replication, means: "Copying writes from a primary to its replicas. In Redis it is asynchronous, so a replica can lack an acknowledged write."}
    ms: {name: replikasi, means: "Proses menyalin data daripada induk ke replika. Induk Redis tidak menunggu replika, jadi data yang sudah dibalas OK mungkin belum sampai."}
    zh: {name: 主从复制, forms: [复制], sort: zhu cong fu zhi, means: "把主节点的写入同步到从节点。Redis 的复制是异步的，已返回成功的写入可能还没到达从节点。"}

  - id: primary
    lesson: one-node-is-not-enough
    en: {name: primary, forms: [primaries], means: "The node that accepts writes and sends them to its replicas. Redis also calls it the master."}
    ms: {name: induk, forms: [primary], means: "Nod yang menerima penulisan dan menghantarnya kepada replika. Redis juga menyebutnya master."}
    zh: {name: 主节点, sort: zhu jie dian, means: "接受写入并将其复制给从节点的节点，也称 master。"}

  - id: replica
    lesson: one-node-is-not-enough
    en: {name: replica, forms: [replicas], means: "A node that keeps a copy of the primary’s data, slightly behind it."}
    ms: {name: replika, forms: [replikanya], means: "Nod yang menyimpan salinan data induk, dengan sedikit kelewatan."}
    zh: {name: 从节点, sort: cong jie dian, means: "保存主节点数据副本的节点，数据略有延迟。"}

  - id: sentinel
    lesson: one-node-is-not-enough
    en: {name: sentinel, forms: [sentinels, Sentinel], means: "A Redis process that monitors a primary and starts a failover when enough sentinels agree that it is down."}
    ms: {name: sentinel, forms: [Sentinel], means: "Proses Redis yang memantau induk dan memulakan failover apabila cukup sentinel bersetuju bahawa induk tergendala."}
    zh: {name: 哨兵, sort: shao bing, means: "监控主节点的 Redis 进程。足够多的哨兵认定主节点下线后，就发起故障转移。"}

  - id: failover
    lesson: one-node-is-not-enough
    en: {name: failover, forms: [failovers], means: "Replacing a failed primary with a replica. Writes that have not reached that replica are lost."}
    ms: {name: failover, means: "Proses menggantikan induk yang gagal dengan replika. Data yang belum sampai ke replika itu akan hilang."}
    zh: {name: 故障转移, sort: gu zhang zhuan yi, means: "用从节点接替故障的主节点。尚未复制到该从节点的写入会丢失。"}

  - id: promotion
    lesson: one-node-is-not-enough
    en: {name: promotion, forms: [promotions, promote, promotes, promoted], means: "The step of a failover in which a replica becomes the new primary."}
    ms: {name: kenaikan, forms: [dinaikkan, menaikkan], means: "Langkah dalam failover apabila replika menjadi induk baharu."}
    zh: {name: 提升, forms: [升为主节点, 提升为主节点], sort: ti sheng, means: "故障转移中，从节点成为新主节点的那一步。"}

  - id: fencing-token
    lesson: fencing#number
    shadows: [token]
    en: {name: fencing token, forms: [fencing tokens, fencing], means: "An integer that increases each time a lock is acquired. The resource rejects any token lower than the highest it has seen. It protects your own data, not a call to a payment provider."}
    ms: {name: token pagar, forms: [fencing token, fencing], means: "Integer yang meningkat setiap kali kunci diperoleh. Sumber menolak token yang lebih rendah daripada nilai tertinggi yang pernah diterimanya. Ia melindungi data anda sendiri, bukan panggilan kepada penyedia pembayaran."}
    zh: {name: 防护令牌, forms: [fencing token], sort: fang hu ling pai, means: "每次加锁成功都会递增的整数。资源端记录见过的最大值，并拒绝比它小的令牌。它保护的是自己的数据，管不到对支付服务商的调用。"}

  - id: stale-write
    lesson: fencing
    en: {name: stale write, forms: [stale writes], means: "A write from a client whose lock has already passed to another client."}
    ms: {name: penulisan lapuk, means: "Penulisan daripada klien yang kuncinya sudah beralih kepada klien lain."}
    zh: {name: 陈旧写入, sort: chen jiu xie ru, means: "锁已经被其他客户端获取之后，来自原持有者的写入。"}

  - id: pause
    lesson: fencing
    en: {name: pause, forms: [pauses, paused, GC pause, GC pauses], means: "A period in which a process runs no code, for example during garbage collection (GC). Its TTLs keep counting down."}
    ms: {name: jeda, forms: [jeda GC, terjeda, dijeda], means: "Tempoh proses tidak menjalankan sebarang kod, contohnya semasa pengumpulan sampah (GC). TTL kuncinya terus berkurang."}
    zh: {name: 停顿, sort: ting dun, means: "进程暂时无法执行任何代码，例如垃圾回收（GC）期间。此时锁的 TTL 仍在倒计时。"}

  - id: idempotency-key
    lesson: locks-and-idempotency#idempotency-key
    shadows: [lock-key] # after this term, "key" may be short for it
    en: {name: idempotency key, forms: [idempotency keys, idempotency, idempotent], means: "An identifier for an operation. The server executes it once, however many requests carry the same key, for as long as it remembers the key."}
    ms: {name: key idempotensi, forms: [idempotensi, idempoten], means: "Pengecam bagi sesuatu operasi. Pelayan melaksanakannya sekali sahaja, walaupun banyak permintaan membawa key yang sama, selagi key itu masih diingati."}
    zh: {name: 幂等键, forms: [幂等], sort: mi deng jian, means: "一笔操作的唯一标识。带着同一个幂等键的请求无论来多少次，只要该键还在保留期内，服务端都只执行一次。"}

  - id: payment-provider
    lesson: locks-and-idempotency#provider
    en: {name: payment provider, means: "An external service that charges cards. Unlike a balance in your own database, it ignores fencing tokens and honors only idempotency keys."}
    ms: {name: penyedia pembayaran, means: "Servis luar yang mengecaj kad. Tidak seperti baki dalam pangkalan data anda, ia mengabaikan token pagar dan hanya mematuhi key idempotensi."}
    zh: {name: 支付服务商, sort: zhi fu fu wu shang, means: "负责从银行卡扣款的外部服务。与自有数据库中的余额不同，它不检查防护令牌，只认幂等键。"}

  - id: unique-constraint
    lesson: locks-and-idempotency#two-more
    en: {name: unique constraint, forms: [unique constraints], means: "A database rule that rejects a second row with the same value."}
    ms: {name: kekangan unik, means: "Peraturan pangkalan data yang menolak baris kedua dengan nilai yang sama."}
    zh: {name: 唯一约束, sort: wei yi yue shu, means: "数据库的一种约束，禁止插入取值重复的记录。"}

  - id: compare-and-set
    lesson: locks-and-idempotency#two-more
    en: {name: compare-and-set, forms: [optimistic locking], means: "A write that succeeds only if the data has not changed since it was read. It is the basis of optimistic locking."}
    ms: {name: compare-and-set, means: "Penulisan yang hanya berjaya jika data tidak berubah sejak dibaca. Inilah asas penguncian optimistik."}
    zh: {name: CAS, forms: [比较并设置, 乐观锁], means: "比较并设置：只有数据在读取之后没被改动过，写入才会成功。乐观锁就是这样实现的。"}

  - id: clock-jump
    lesson: when-redlock-breaks#clock-jump
    en: {name: clock jump, forms: [clock jumps], means: "A sudden change to the wall clock, made by an administrator or by NTP. It makes Redis expire keys early or late."}
    ms: {name: lompatan jam, means: "Perubahan mendadak pada jam sistem oleh pentadbir atau NTP. Ia menyebabkan Redis meluputkan key terlalu awal atau lewat."}
    zh: {name: 时钟跳变, forms: [跳变], sort: shi zhong tiao bian, means: "手动改时间或 NTP 校时造成的系统时间突变，会让 Redis 的键提前或推迟过期。"}

  - id: clock-rate
    lesson: when-redlock-breaks#antirez
    en: {name: clock rate, forms: [clock rates, same rate], means: "How fast a clock runs. Redlock needs similar rates, but the clocks do not have to show the same time."}
    ms: {name: kadar jam, means: "Kelajuan sesuatu jam. Redlock memerlukan kadar yang hampir sama, tetapi waktunya tidak perlu sama."}
    zh: {name: 时钟速率, sort: shi zhong su lv, means: "时钟走得快慢。红锁要求各时钟速率相近，但不要求时间一致。"}

  - id: wall-clock
    lesson: when-redlock-breaks#clock-jump
    en: {name: wall clock, forms: [wall clocks], means: "The system’s date and time, as returned by Date.now(). It can jump forward or backward."}
    ms: {name: jam sistem, forms: [wall clock], means: "Tarikh dan waktu sistem, seperti yang dipulangkan oleh Date.now(). Ia boleh melompat ke hadapan atau ke belakang."}
    zh: {name: 系统时钟, forms: [墙上时钟], sort: xi tong shi zhong, means: "系统的日期和时间，即 Date.now() 读到的值，可能向前或向后跳变。"}

  - id: monotonic-clock
    lesson: when-redlock-breaks#antirez
    en: {name: monotonic clock, forms: [monotonic clocks], means: "A clock that cannot be set and never goes backward, such as performance.now(). Use it to measure elapsed time."}
    ms: {name: jam monotonik, means: "Jam yang tidak boleh diubah waktunya dan tidak pernah berundur, seperti performance.now(). Gunakannya untuk mengukur masa berlalu."}
    zh: {name: 单调时钟, sort: dan diao shi zhong, means: "不能被设置、也不会回拨的时钟，例如 performance.now()，适合用来测量耗时。"}

  - id: partition
    lesson: one-node-is-not-enough
    en: {name: network partition, forms: [network partitions, partition, partitions, partitioned], means: "A network failure in which machines keep running but cannot reach each other."}
    ms: {name: pemisahan rangkaian, means: "Kegagalan rangkaian yang menyebabkan mesin masih berjalan tetapi tidak dapat saling berhubung."}
    zh: {name: 网络分区, forms: [分区], sort: wang luo fen qu, means: "机器都在正常运行，彼此却无法通信的网络故障。"}

  - id: consensus
    lesson: when-redlock-breaks#consensus-locks
    en: {name: consensus, means: "Agreement among servers on a sequence of decisions, reached by majority with a protocol such as Raft. Its safety does not depend on timing."}
    ms: {name: konsensus, means: "Persetujuan antara pelayan tentang urutan keputusan, yang dicapai secara majoriti dengan protokol seperti Raft. Keselamatannya tidak bergantung pada masa."}
    zh: {name: 共识, sort: gong shi, means: "多台服务器通过 Raft 等协议，按多数原则对一系列决定达成一致。其安全性不依赖时间假设。"}

  - id: advisory-lock
    lesson: why-a-distributed-lock
    en: {name: advisory lock, forms: [advisory locks, advisory], means: "A lock that works only if every client checks it. The resource itself does not enforce it."}
    ms: {name: advisory lock, means: "Kunci yang hanya berkesan jika semua klien mematuhinya. Sumber itu sendiri tidak menguatkuasakannya."}
    zh: {name: 建议锁, forms: [建议性锁, advisory lock], sort: jian yi suo, means: "只有所有客户端都自觉遵守才有效的锁，资源本身并不强制检查。"}

  - id: row-lock
    lesson: database-locks
    en: {name: row lock, forms: [row locks], means: "A lock that a database holds on one row until the transaction ends, such as the one from SELECT FOR UPDATE."}
    ms: {name: kunci baris, means: "Kunci yang dipegang oleh pangkalan data pada satu baris sehingga transaksi tamat, contohnya melalui SELECT FOR UPDATE."}
    zh: {name: 行锁, sort: hang suo, means: "数据库加在某一行上、直到事务结束才释放的锁，例如 SELECT FOR UPDATE 加的锁。"}

  - id: transaction-pooler
    lesson: database-locks#pooler
    en: {name: transaction pooler, means: "A proxy, such as PgBouncer, that lends a database session to a client for one transaction at a time."}
    ms: {name: pooler mod transaksi, means: "Proksi seperti PgBouncer, yang meminjamkan sesi pangkalan data kepada klien untuk satu transaksi pada satu masa."}
    zh: {name: 事务模式的连接池, sort: shi wu mo shi de lian jie chi, means: "PgBouncer 这类代理，每次只在一个事务期间把数据库会话借给客户端。"}

  - id: split-brain
    lesson: one-node-is-not-enough
    en: {name: split brain, means: "A state in which two nodes both act as the primary, usually after a network partition. Each can grant the same lock."}
    ms: {name: split brain, means: "Keadaan apabila dua nod sama-sama bertindak sebagai induk, biasanya selepas pemisahan rangkaian. Kedua-duanya boleh memberikan kunci yang sama."}
    zh: {name: 脑裂, sort: nao lie, means: "两个节点同时充当主节点，通常由网络分区引起。它们可能各自授予同一把锁。"}

  - id: hash-slot
    lesson: redis-cluster
    en: {name: hash slot, forms: [hash slots], means: "One of the 16,384 parts into which Redis Cluster divides its keys. Each slot belongs to one primary."}
    ms: {name: slot hash, means: "Satu daripada 16,384 bahagian yang digunakan oleh Redis Cluster untuk membahagikan key. Setiap slot dimiliki oleh satu induk."}
    zh: {name: 哈希槽, sort: ha xi cao, means: "Redis Cluster 把所有键划分成 16384 份，每份是一个槽，只属于一个主节点。"}

  - id: hash-tag
    lesson: redis-cluster#crossslot
    en: {name: hash tag, forms: [hash tags], means: "The part of a key in braces. Redis Cluster hashes only that part, so keys with the same tag share a slot."}
    ms: {name: hash tag, means: "Bahagian key di dalam kurungan. Redis Cluster mengira slot daripada bahagian itu sahaja, jadi key dengan tag yang sama berkongsi slot."}
    zh: {name: 哈希标签, sort: ha xi biao qian, means: "键名中花括号里的部分。Redis Cluster 只用它计算槽号，所以标签相同的键在同一个槽。"}

  - id: minimum-hold
    lesson: run-once#keep-the-key
    en: {name: minimum hold, means: "The shortest time for which a lock’s key stays, even if the work ends sooner. It keeps a late client from repeating a scheduled job."}
    ms: {name: pegangan minimum, means: "Tempoh paling singkat key kunci dikekalkan, walaupun kerja siap lebih awal. Ia menghalang klien yang lewat daripada mengulang tugas berjadual."}
    zh: {name: 最短持有时间, sort: zui duan chi you shi jian, means: "即使业务提前结束，锁的键也至少保留这么久，以免晚到的客户端重复执行定时任务。"}

  - id: grace-period
    lesson: run-once#deploy
    en: {name: grace period, means: "The time that a process has to exit after SIGTERM, before SIGKILL ends it."}
    ms: {name: tempoh ihsan, means: "Masa yang diberikan kepada proses untuk keluar selepas SIGTERM, sebelum SIGKILL mematikannya."}
    zh: {name: 宽限期, sort: kuan xian qi, means: "进程收到 SIGTERM 后可用于退出的时间，超时则被 SIGKILL 终止。"}

  - id: rate-limiter
    lesson: rate-limiting
    en: {name: rate limiter, forms: [rate limiters], means: "Code that admits a limited number of calls per user in a period, and refuses the rest."}
    ms: {name: pengehad kadar, means: "Kod yang menerima sejumlah terhad panggilan bagi setiap pengguna dalam satu tempoh, dan menolak selebihnya."}
    zh: {name: 限流器, sort: xian liu qi, means: "限制每个用户在一段时间内的调用次数，超出的予以拒绝。"}

  - id: fixed-window
    lesson: rate-limiting#boundary
    en: {name: fixed window, forms: [fixed windows], means: "A rate limiter whose count resets once per period. It can admit twice its limit across a reset."}
    ms: {name: tetingkap tetap, means: "Pengehad kadar yang kiraannya bermula semula setiap tempoh. Ia boleh menerima dua kali ganda hadnya merentasi sempadan."}
    zh: {name: 固定窗口, sort: gu ding chuang kou, means: "每个周期把计数清零一次的限流算法。在清零前后，最多会放行两倍的限额。"}

  - id: sliding-log
    lesson: rate-limiting#sliding-log
    en: {name: sliding log, means: "A rate limiter that stores the time of each admitted call, so that its limit holds in every interval."}
    ms: {name: log gelongsor, means: "Pengehad kadar yang menyimpan masa setiap panggilan yang diterima, supaya hadnya dipatuhi dalam setiap selang."}
    zh: {name: 滑动日志, sort: hua dong ri zhi, means: "记录每次放行时间的限流算法，能保证任意区间都不超限。"}

  - id: token-bucket
    lesson: rate-limiting#cheaper
    en: {name: token bucket, forms: [token buckets], means: "A rate limiter that earns tokens at a steady rate, up to a capacity, and spends one on each call. It allows bursts."}
    ms: {name: baldi token, means: "Pengehad kadar yang mendapat token pada kadar tetap, sehingga kapasitinya penuh, dan menggunakan satu bagi setiap panggilan. Ia membenarkan lonjakan."}
    zh: {name: 令牌桶, sort: ling pai tong, means: "匀速补充令牌直到桶满、每次调用消耗一个的限流算法，允许突发流量。"}

  - id: consumer-group
    lesson: streams#groups
    en: {name: consumer group, forms: [consumer groups], means: "A set of workers that share a stream’s entries. Redis tracks which entries they have read and acknowledged."}
    ms: {name: kumpulan consumer, means: "Sekumpulan worker yang berkongsi entri satu stream. Redis menjejaki entri yang telah mereka baca dan akui."}
    zh: {name: 消费者组, sort: xiao fei zhe zu, means: "分担同一个 Stream 中消息的一组消费者。Redis 记录哪些消息已读、哪些已确认。"}

  - id: pending-entry
    lesson: streams#groups
    en: {name: pending entry, forms: [pending entries], means: "A stream entry that a consumer has received but not yet acknowledged with XACK."}
    ms: {name: entri tertangguh, means: "Entri stream yang telah diterima oleh consumer tetapi belum diakui dengan XACK."}
    zh: {name: 待确认消息, sort: dai que ren xiao xi, means: "消费者已经收到、但还没有用 XACK 确认的消息。"}

  - id: at-least-once
    lesson: streams#redelivery
    en: {name: at-least-once delivery, means: "Delivery that is repeated until it is acknowledged, so a message can arrive twice."}
    ms: {name: penghantaran sekurang-kurangnya sekali, means: "Penghantaran yang diulang sehingga diakui, jadi satu mesej boleh tiba dua kali."}
    zh: {name: 至少一次投递, sort: zhi shao yi ci tou di, means: "消息会反复投递，直到被确认为止，因此可能重复到达。"}
