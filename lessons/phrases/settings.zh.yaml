# Why a setting of a challenge's sliders misses its goal.
challenge.setting.overrun: "{who} 需要持锁 {needed}，但锁在 {lasted} 后就过期了。"
challenge.setting.no-validity: "{total} 个节点中有 {n} 个返回 OK，但耗时 {elapsed}，{ttl} 的 TTL 已不剩有效期。"
challenge.setting.no-quorum: "{total} 个节点中有 {n} 个在 {timeout} 的超时内响应，而 {who} 需要 {need} 个。"
challenge.setting.gave-up: "{who} 等了 {waited} 就放弃了，而 {with} 的锁要等 {needed} 才空出来。"
challenge.setting.gave-up.ever: "{who} 等了 {waited}，{with} 仍然持有锁。"
challenge.setting.late: "{with} 的锁持续了 {lasted}，{who} 直到 {t} 才获取到锁。"
