// part setup

// Needs org.redisson:redisson.
import static java.util.concurrent.TimeUnit.SECONDS;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import org.redisson.Redisson;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.redisson.client.RedisException;
import org.redisson.config.Config;

public class Locks {
  private static final Logger log = System.getLogger("locks");
  private final RedissonClient redisson;

  public Locks(RedissonClient redisson) {
    this.redisson = redisson;
  }

  // Create one client for the application, as a bean.
  public static RedissonClient connect() {
    Config config = new Config();
    config.useSingleServer().setAddress(System.getenv()
        .getOrDefault("REDIS_URL", "redis://localhost:6379"));
    return Redisson.create(config);
  }

  // end

  // part lock

  // Returns false, without working, if it gets no lock within 2 s.
  // Limit (SIGTERM, lost reply): the key can stay until its TTL ends.
  // Limit (slow work): if renewals fail for 30 s, the lock expires
  // and the work is not told.
  public boolean run(String key, Runnable work)
      throws InterruptedException {
    RLock lock = redisson.getLock(key);
    // No leaseTime, so the watchdog renews the lock.
    if (!lock.tryLock(2, SECONDS)) {
      return false;
    }
    try {
      work.run();
      return true;
    } finally {
      unlock(lock);
    }
  }

  // A failed unlock must not replace the result of the work.
  public static void unlock(RLock lock) {
    try {
      lock.unlock();
    } catch (IllegalMonitorStateException | RedisException e) {
      log.log(Level.WARNING, "lock expired or release failed", e);
    }
  }
}

// end
