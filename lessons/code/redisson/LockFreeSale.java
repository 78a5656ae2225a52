// part sale

import java.util.List;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.script.RedisScript;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

// Before the sale: SET stock:{7} 100, and UNIQUE (item, buyer) on
// orders. If buy() throws, retry it: the reservation stays, and
// nothing here returns an abandoned one to the stock.
// Behind PgBouncer, add prepareThreshold=0 to the JDBC URL, unless
// max_prepared_statements is above 0.
// Add targetServerType=primary to the JDBC URL, or a failover can
// leave the pool on a read-only standby. It checks only new
// connections: old ones can fail until the pool replaces them.
// PgBouncer can also stay on the old primary after a failover, and
// calls then fail until its server_lifetime ends.
public record LockFreeSale(
    StringRedisTemplate redis, TransactionTemplate tx, JdbcTemplate db
) {
  // One reservation per buyer, so a repeated call takes no more.
  private static final RedisScript<Boolean> RESERVE = RedisScript.of("""
      if redis.call('sismember', KEYS[2], ARGV[1]) == 1 then
        return 1
      end
      local left = redis.call('get', KEYS[1])
      if not left then
        return redis.error_reply('ERR ' .. KEYS[1] .. ' is not set')
      end
      if tonumber(left) <= 0 then
        return 0
      end
      redis.call('decr', KEYS[1])
      redis.call('sadd', KEYS[2], ARGV[1])
      return 1""", Boolean.class);

  // Returns whether the buyer has an order. It throws if Redis has
  // lost the stock key; restore both keys from the tables, the buyers
  // first. A buyer whose reservation was lost can get false, although
  // the order exists, or can reserve an item that then stays unsold.
  // Call it outside any transaction, which it could roll back.
  // A failover to an asynchronous standby can undo a commit.
  // Limit (failover): the Redis client can fail until you restart it.
  // Limit (frozen database): it waits until JDBC's socketTimeout,
  // which is off by default.
  // A query that you give up on can still commit, and keeps its server
  // connection until then. Cap those with the role's CONNECTION LIMIT.
  public boolean buy(int item, String buyer) {
    var keys = List.of("stock:{" + item + "}", "buyers:{" + item + "}");
    return redis.execute(RESERVE, keys, buyer) && tx.execute(status -> {
      int added = db.update("""
          INSERT INTO orders (item, buyer) VALUES (?, ?)
          ON CONFLICT (item, buyer) DO NOTHING""",
          item, buyer); // PostgreSQL
      if (added == 0) {
        return true; // an earlier call made the sale
      }
      int sold = db.update("""
          UPDATE stock SET quantity = quantity - 1
          WHERE id = ? AND quantity > 0""", item);
      if (sold == 0) {
        status.setRollbackOnly();
      }
      return sold == 1;
    });
  }
}

// end
