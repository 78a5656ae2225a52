// part sale

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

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
  // Limit (SIGTERM, lost reply): the key can stay until its TTL ends.
  // Limit (slow work): if renewals fail for 30 s, the lock expires
  // and the work is not told.
  // Limit (frozen database): it waits until JDBC's socketTimeout,
  // which is off by default.
  @Transactional(propagation = Propagation.NEVER)
  public boolean buy(int item, String buyer) {
    return locks.run("lock:stock-" + item,
        () -> tx.executeWithoutResult(status -> sell(item, buyer)));
  }

  // Only the lock protects this read and write. If a pause or a
  // failover loses it, the item can be oversold.
  private void sell(int item, String buyer) {
    int left = db.queryForObject(
        "SELECT quantity FROM stock WHERE id = ?", int.class, item);
    if (left <= 0) {
      throw new SoldOut();
    }
    db.update(
        "UPDATE stock SET quantity = ? WHERE id = ?", left - 1, item);
    db.update(
        "INSERT INTO orders (item, buyer) VALUES (?, ?)", item, buyer);
  }
}

// end
