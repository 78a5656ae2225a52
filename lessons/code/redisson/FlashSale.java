// part sale

import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

// Declare Locks and its RedissonClient as beans.
// Behind PgBouncer, add prepareThreshold=0 to the JDBC URL, unless
// max_prepared_statements is above 0.
// Add targetServerType=primary to the JDBC URL, or a failover can
// leave the pool on a read-only standby. It checks only new
// connections: old ones can fail until the pool replaces them.
// PgBouncer can also stay on the old primary after a failover, and
// calls then fail until its server_lifetime ends.
@Service
public class FlashSale {
  public static class SoldOut extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  private final Locks locks;
  private final TransactionTemplate tx;
  private final JdbcTemplate db;

  public FlashSale(
      Locks locks, TransactionTemplate tx, JdbcTemplate db) {
    this.locks = locks;
    this.tx = tx;
    this.db = db;
  }

  // Returns false if the lock is busy. NEVER rejects a caller that is
  // in a transaction, which would commit after the unlock.
  // After a connection error, the order may exist. A retry buys again,
  // unless orders has UNIQUE (item, buyer).
  // A failover to an asynchronous standby can undo a commit.
  // Limit (SIGTERM, lost reply, full Redis): the key can stay until
  // its TTL ends.
  // Any other error, timeout or crash can have the same effect.
  // Limit (slow work): the lock expires 30 s after its last renewal,
  // so an outage of over 10 s can lose it, and the work is not told.
  // Limit (failover): the Redis client can fail until you restart it.
  // Limit (frozen database): it waits until JDBC's socketTimeout,
  // which is off by default.
  // A query that you give up on can still commit, and keeps its server
  // connection until then. Cap those with the role's CONNECTION LIMIT.
  @Transactional(propagation = Propagation.NEVER)
  public boolean buy(int item, String buyer) {
    return locks.run("lock:stock-" + item,
        () -> tx.executeWithoutResult(status -> sell(item, buyer)));
  }

  private void sell(int item, String buyer) {
    int left = db.queryForObject(
        "SELECT quantity FROM stock WHERE id = ?", int.class, item);
    if (left <= 0) {
      throw new SoldOut();
    }
    // A pause or a failover can lose the lock, and a COMMIT that timed
    // out can complete after the unlock. So check the stock again.
    int changed = db.update(
        "UPDATE stock SET quantity = ? WHERE id = ? AND quantity = ?",
        left - 1, item, left);
    if (changed == 0) {
      throw new ConcurrencyFailureException("the stock changed; retry");
    }
    db.update(
        "INSERT INTO orders (item, buyer) VALUES (?, ?)", item, buyer);
  }
}

// end
