// part fenced

import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.List;
import java.util.function.IntUnaryOperator;
import org.redisson.RedissonFencedLock;
import org.redisson.api.RedissonClient;
import org.springframework.jdbc.core.JdbcTemplate;

// For PostgreSQL. The table needs: fence bigint NOT NULL DEFAULT 0.
// Connections need auto-commit, or every update returns false.
// Redis keeps the counter of each item forever.
// Behind PgBouncer, add prepareThreshold=0 to the JDBC URL, unless
// max_prepared_statements is above 0.
// Add targetServerType=primary to the JDBC URL, or a failover can
// leave the pool on a read-only standby. It checks only new
// connections: old ones can fail until the pool replaces them.
// PgBouncer can also stay on the old primary after a failover, and
// calls then fail until its server_lifetime ends.
public record FencedStock(RedissonClient redisson, JdbcTemplate db) {
  // Returns false, and leaves the quantity alone, if the lock is busy,
  // the token is stale or the row is missing. Call it outside any
  // transaction. After a connection error, the change may be saved.
  // A failover to an asynchronous standby can undo a commit.
  // Every writer must use this method: it can overwrite a plain
  // UPDATE, such as a restock, which leaves the fence unchanged.
  // If Redis loses its counter, every token is stale until you set
  // redisson_lock_token:{lock:stock-ITEM} to the row's fence.
  // A call can hang if the client shuts down while it waits.
  // Limit (SIGTERM, lost reply, full Redis): the key can stay until
  // its TTL ends.
  // Any other error, timeout or crash can have the same effect.
  // Limit (failover): the Redis client can fail until you restart it.
  // Limit (frozen database): it waits until JDBC's socketTimeout,
  // which is off by default.
  // A query that you give up on can still commit, and keeps its server
  // connection until then. Cap those with the role's CONNECTION LIMIT.
  public boolean update(int item, IntUnaryOperator change) {
    // As in Locks.run(). The RFencedLock interface takes no owner.
    var lock = (RedissonFencedLock)
        redisson.getFencedLock("lock:stock-" + item);
    long owner = Locks.newOwner();
    Long token = lock.tryLockAndGetTokenAsync(2, -1, SECONDS, owner)
        .toCompletableFuture().join();
    if (token == null) {
      return false;
    }
    try {
      // Reading records the token, which fences off earlier holders.
      List<Integer> read = db.queryForList("""
          UPDATE stock SET fence = ? WHERE id = ? AND fence < ?
          RETURNING quantity""", Integer.class, token, item, token);
      return !read.isEmpty() && 1 == db.update(
          "UPDATE stock SET quantity = ? WHERE id = ? AND fence = ?",
          change.applyAsInt(read.get(0)), item, token);
    } finally {
      Locks.unlock(lock, owner);
    }
  }
}

// end
