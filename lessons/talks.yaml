# The talks at /teach. docs/teaching.md describes the format.

- id: break-the-shop
  minutes: 20
  title: {en: Break the shop, ms: Gagalkan kedai, zh: 攻破商店}
  about:
    en: The class breaks a lock four times, and repairs it each time.
    ms: Kelas menggagalkan kunci sebanyak empat kali, dan membaikinya setiap kali.
    zh: 全场投票，四次攻破一把锁，再逐一修复。
  lessons: [break-the-shop]

- id: failover-and-redlock
  minutes: 45
  title: {en: Failover and Redlock, ms: Failover dan Redlock, zh: 故障转移与红锁}
  about:
    en: Why a failover loses a lock, and what five independent nodes change.
    ms: Mengapa kunci hilang semasa failover, dan bagaimana lima nod bebas membantu.
    zh: 故障转移为什么会丢锁，换成五个独立节点又能解决什么。
  lessons:
    - lesson: one-node-is-not-enough
      only: [~title, "+1", failover, failover+1, remembers+1, independent, "demo:failover"]
    - lesson: redlock-in-five-steps
      skip: ["demo:redlock-no-fencing"]

- id: distributed-locks
  minutes: 90
  title: {en: Distributed locks, ms: Kunci teragih, zh: 分布式锁}
  about:
    en: The four rounds, the whole subject in outline, and Redlock in detail.
    ms: Empat pusingan, gambaran keseluruhan topik, dan Redlock secara terperinci.
    zh: 先玩四轮攻防，再通览整个主题，最后细讲红锁。
  lessons:
    - break-the-shop
    - locks-in-ten-minutes
    - lesson: one-node-is-not-enough
      only: ["demo:failover"]
    - redlock-in-five-steps
