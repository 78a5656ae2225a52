id: S36
title:
  en: "Fencing tokens on writes only"
  ms: "Token pagar pada penulisan sahaja"
  zh: "只在写入时携带防护令牌"
summary:
  en: "A’s stale write arrives between B’s read and B’s write. Reads carry no token here, so the resource knows B’s higher token only if it issued it."
  ms: "Penulisan lapuk A tiba antara bacaan dan penulisan B. Bacaan tidak membawa token di sini, jadi sumber hanya mengetahui token B yang lebih tinggi jika sumber itu sendiri yang mengeluarkannya."
  zh: "A 的陈旧写入在 B 读取之后、写入之前到达。由于读请求不带令牌，除非令牌由资源自己发放，否则它还不知道 B 那个更大的令牌。"
needs: [fencing]
options: {fence_on_read: false}
story:
  clients:
    - {id: A, work: {on: invoice-42, takes: 3s, write_at: 2s}}
    - {id: B, start: 11s, work: {on: invoice-42, takes: 4s, write_at: 3s}}
  faults:
    - {when: {kind: phase, who: A, phase: write}, pause: {client: A, for: 10s}}
