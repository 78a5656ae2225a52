// Needs org.springframework.data:spring-data-redis,
// io.lettuce:lettuce-core,
// org.springframework:spring-jdbc, org.postgresql:postgresql and:
//
//   CREATE TABLE stock (id int PRIMARY KEY, quantity int NOT NULL,
//     fence bigint NOT NULL DEFAULT 0);
//   INSERT INTO stock (id, quantity) VALUES (7, 100);
//   CREATE TABLE orders (item int, buyer text, UNIQUE (item, buyer));
//
// MySQL cannot index text, so declare buyer as varchar(255) there.

import java.util.List;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.script.RedisScript;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

// Before the sale: SET stock:{7} 100, and UNIQUE (item, buyer) on
// orders.
public record LockFreeSale(
    StringRedisTemplate redis, TransactionTemplate tx, JdbcTemplate db
) {
  // part reserve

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

  // end

  // part sale

  // Returns whether the buyer has an order.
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

  // end
}
