// Needs Locks.java, org.redisson:redisson,
// org.springframework:spring-jdbc, org.postgresql:postgresql and:
//
//   CREATE TABLE stock (id int PRIMARY KEY, quantity int NOT NULL,
//     fence bigint NOT NULL DEFAULT 0);
//   INSERT INTO stock (id, quantity) VALUES (7, 100);

import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.function.IntUnaryOperator;
import org.redisson.RedissonFencedLock;
import org.redisson.api.RFuture;
import org.redisson.api.RedissonClient;
import org.springframework.jdbc.core.JdbcTemplate;

public record FencedStock(RedissonClient redisson, JdbcTemplate db) {
  // part fenced

  // Returns false if the lock is busy or the token is stale.
  public boolean update(int item, IntUnaryOperator change) {
    // As in Locks.run(). The RFencedLock interface takes no owner.
    var lock = (RedissonFencedLock)
        redisson.getFencedLock("lock:stock-" + item);
    long owner = Locks.newOwner();
    // joinOrUnlock calls join(), and unlocks if that throws.
    Long token = joinOrUnlock(lock, owner,
        lock.tryLockAndGetTokenAsync(2, -1, SECONDS, owner));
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

  // end

  private static Long joinOrUnlock(
      RedissonFencedLock lock, long owner, RFuture<Long> attempt) {
    try {
      return attempt.toCompletableFuture().join();
    } catch (CompletionException e) {
      Locks.unlock(lock, owner); // Redis may still grant the lock
      throw e;
    }
  }
}
