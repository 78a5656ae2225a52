# One term per concept. Lessons and phrase catalogs must both use the term in `use`,
# and no text may match `avoid`, a case-insensitive regular expression.
# `glossary` is the id of the entry that must have the term as its name.
# Code, placeholders and a gloss in parentheses, as in "pengawas (watchdog)", are exempt.

- concept: acquire and release
  ms: {use: melepaskan, avoid: '\b(pemerolehan|pelepasan)'}
  zh: {use: 释放锁, avoid: 释放所有节点}
- concept: expire
  ms: {use: luput, avoid: '\btamat tempoh'}
  zh: {use: 过期}
- concept: stale write
  glossary: stale-write
  ms: {use: penulisan lapuk, avoid: '\bbasi\b'}
  zh: {use: 陈旧写入, avoid: '过期的?(写入|令牌)|(写入|令牌)已经?过[期时]'}
- concept: renewal
  glossary: renewal
  ms: {use: pembaharuan, avoid: 'lanjutkan|\bpelanjutan'}
  zh: {use: 续期, avoid: 续约|续租}
- concept: slow work
  ms: {use: kerja perlahan}
  zh: {use: 业务变慢, avoid: '处理变慢|拖慢(持锁者的)?业务'}
- concept: watchdog
  glossary: watchdog
  ms: {use: pengawas}
  zh: {use: 看门狗}
- concept: guard
  ms: {use: perlindungan, avoid: '\bpengawal|\b(tiada|menyokong) kawalan'}
  zh: {use: 写入保护, avoid: 防护方式|无防护}
- concept: service
  ms: {use: servis, avoid: '\bperkhidmatan'}
  zh: {use: 服务}
- concept: resource
  ms: {use: sumber}
  zh: {use: 资源, avoid: 存储端}
- concept: promote
  ms: {use: menaikkan, avoid: lantik}
  zh: {use: 提升}
- concept: primary
  glossary: primary
  ms: {use: induk, avoid: '\bnod utama'}
  zh: {use: 主节点, avoid: 主库}
- concept: replica
  glossary: replica
  ms: {use: replika}
  zh: {use: 从节点, avoid: 从库}
- concept: failover
  glossary: failover
  ms: {use: failover}
  zh: {use: 故障转移, avoid: 主从切换}
- concept: fencing token
  glossary: fencing-token
  ms: {use: token pagar, avoid: 'pemagaran|fencing token|token fencing'}
  zh: {use: 防护令牌, avoid: 'fencing token|隔离令牌'}
- concept: Redlock
  glossary: redlock
  ms: {use: Redlock}
  zh: {use: 红锁}
- concept: quorum
  ms: {use: kuorum, avoid: '\bkorum'}
  zh: {use: 半数以上, avoid: 法定人数}
- concept: pause
  glossary: pause
  ms: {use: jeda}
  zh: {use: 停顿, avoid: '暂停(持锁者|客户端|进程)|(进程|GC ?)暂停'}
- concept: lease
  glossary: lease
  ms: {use: pajakan, avoid: '\blease\b'}
  zh: {use: 租约}
- concept: validity time
  glossary: validity
  ms: {use: tempoh sah, avoid: '\bkesahan'}
  zh: {use: 有效期, avoid: 有效时间}
- concept: retry delay
  glossary: retry-delay
  ms: {use: sela cubaan semula, avoid: '(lengah|selang) cubaan'}
  zh: {use: 重试间隔, avoid: 重试延迟}
- concept: command
  ms: {use: perintah, avoid: '\barahan'}
  zh: {use: 命令}
- concept: reply
  ms: {use: balasan}
  zh: {use: 响应, avoid: 应答}
- concept: deadlock
  glossary: deadlock
  ms: {use: deadlock, avoid: kebuntuan}
  zh: {use: 死锁}
- concept: latency
  ms: {use: latency, avoid: '\blatensi'}
- concept: overload
  ms: {use: terlebih beban, avoid: '\bsarat\b'}
- concept: cache miss
  ms: {avoid: terlepas cache}
- concept: counting phones
  zh: {avoid: 部手机}
- concept: abbreviations
  ms: {avoid: '\b(dlm|pd|utk|dgn|drpd|kpd|yg)\b'}
