// Package sentinel implements Redis Sentinel. A sentinel monitors a primary and its
// replicas, agrees with other sentinels that the primary is down, and promotes a replica.
//
// A [Sentinel] is a pure state machine. Its inputs are the time ([Sentinel.Tick]) and
// incoming messages ([Sentinel.Receive]). Its outputs are messages to send and events to
// record. The caller must
//
//   - call Tick at the time that [Sentinel.Next] returns, and call Next again after every
//     input, since a message can move or cancel a deadline;
//   - deliver the Msg of each [Out] to the node or sentinel named in To. Messages may be
//     lost, delayed or reordered;
//   - make nodes reply to [Ping] with [Pong] and execute [ReplicaOf]. All other messages
//     go between sentinels;
//   - make no calls while the sentinel is down, discard its timer, and call
//     [Sentinel.Restart] when it starts again;
//   - supply a [Config].Random that depends only on its key, so that a run does not depend
//     on the order of the draws.
//
// # Protocol
//
// The rules follow the Redis documentation ("High availability with Redis Sentinel",
// "Sentinel client spec") and sentinel.c of Redis 7. Redis's names for constants and
// events are in brackets.
//
//   - Monitoring. Every node is pinged once a second, or every down_after if that is less
//     [SENTINEL_PING_PERIOD]. A Pong also carries the fields that Redis reads from INFO.
//   - SDOWN, subjectively down [+sdown]. A node's oldest unanswered ping is down_after old,
//     or the primary has reported itself as a replica for down_after plus two ping periods.
//   - Polling. While the primary is in SDOWN, the sentinel asks the others once a second
//     whether they agree [SENTINEL_ASK_PERIOD, is-master-down-by-addr]. A reply is valid for
//     five seconds.
//   - ODOWN, objectively down [+odown]. At least quorum sentinels, including this one,
//     consider the primary down.
//   - Candidacy [+try-failover]. On ODOWN, a sentinel increments its epoch, votes for
//     itself and requests the others' votes.
//   - Voting [+vote-for-leader]. A sentinel votes once per epoch, for the first candidate
//     that asks, and never in an epoch below the highest it has seen. After voting for
//     another, it starts no election for two failover timeouts.
//   - Election [+elected-leader]. A leader needs the votes of a majority of all sentinels,
//     up or down, and at least quorum. A candidate gives up after ten seconds, or one
//     failover timeout if that is less [-failover-abort-not-elected], and retries two
//     failover timeouts after the election began.
//   - Selection [+selected-slave]. A replica is eligible if it is not in SDOWN, has replied
//     within five ping periods, has been disconnected for at most 10 x down_after plus the
//     primary's time in SDOWN, and has a priority above 0. The leader prefers the lowest
//     priority, then the largest replication offset, then the smallest run ID, which here
//     is the node's ID. Without an eligible replica, the failover is aborted
//     [-failover-abort-no-good-slave].
//   - Promotion [+promoted-slave]. The leader sends REPLICAOF NO ONE and waits until the
//     replica reports itself as a primary. It then updates its configuration, with the
//     election's epoch. If that takes longer than the failover timeout, the failover is
//     aborted [-failover-abort-slave-timeout].
//   - Reconfiguration [+slave-reconf-done]. The other replicas are pointed at the new primary.
//   - Announcement [+switch-master]. The configuration is announced immediately and then
//     every two seconds [SENTINEL_PUBLISH_PERIOD]. A sentinel adopts one with a higher epoch.
//   - Repair. Any other node that reports itself as a primary is demoted after four
//     announcement periods [+convert-to-slave], which is how an old primary rejoins. A
//     replica of the wrong node is redirected after one failover timeout
//     [+fix-slave-config]. Both require a healthy primary.
//   - Planned failover [SENTINEL FAILOVER, SRI_FORCE_FAILOVER]. The sentinel increments its
//     epoch and proceeds to selection, without ODOWN or votes. It sees the promotion in the
//     replica's next INFO, a second later. The old primary is left to repair, which follows
//     its second INFO, ten seconds after the switch [SENTINEL_INFO_PERIOD].
//
// # Differences from Redis
//
// Sentinels and replicas are configured instead of discovered. Announcements go directly
// to the other sentinels instead of through the nodes' pub/sub channels, and begin with the
// first failover. A lost command is resent, whereas Redis relies on TCP. Redis makes its
// decisions on a timer that fires 10 to 20 times a second. Here they are immediate, except
// for a random delay of up to 100 ms before an election. The clock is monotonic, so there
// is no TILT mode. All replicas are reconfigured at once (parallel-syncs).
package sentinel
