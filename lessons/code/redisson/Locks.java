// part setup

// Needs org.redisson:redisson.
import static java.util.concurrent.TimeUnit.SECONDS;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.URI;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ThreadLocalRandom;
import org.redisson.Redisson;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

public class Locks {
  private static final Logger log = System.getLogger("locks");
  private final RedissonClient redisson;

  public Locks(RedissonClient redisson) {
    this.redisson = redisson;
  }

  // Create one client for the application, as a bean. Shut it down
  // only after all calls have returned: a thread that is still
  // waiting for a lock can hang in join(), and ignores interrupts.
  public static RedissonClient connect() {
    return connect(System.getenv()
        .getOrDefault("REDIS_URL", "redis://localhost:6379"));
  }

  // The URL needs a port, and must follow the primary; with Sentinel,
  // call useSentinelServers(). Cluster needs useClusterServers().
  // There, one failed shard can stop the renewals on every shard, so
  // lower cluster-node-timeout to about 5 s.
  // An ACL user also needs ~redisson_* keys and &redisson_* channels.
  // Limit (failover): if the connection to the old primary stays open,
  // calls can fail until you restart the process.
  // If the old primary stays writable, each server can have a holder.
  public static RedissonClient connect(String url) {
    // Redisson ignores the database number in an address.
    String database = URI.create(url).getPath().replace("/", "");
    // It would also read a + in the password as a space.
    String address = url.replace("+", "%2B");
    Config config = new Config();
    config.useSingleServer().setAddress(address).setDatabase(
        database.isEmpty() ? 0 : Integer.parseInt(database));
    // Replace silent connections before the lock expires.
    config.useSingleServer().setPingConnectionInterval(3000);
    return Redisson.create(config);
  }

  // end

  // part lock

  // Returns false, without working, if it gets no lock within 2 s.
  // A jump of the wall clock makes that wait shorter or longer.
  // It throws if Redis fails, or if threads wait for more keys than
  // the client has subscriptions (see subscriptionsPerConnection).
  // If their connection goes silent, waiters can fail for a minute.
  // It is not reentrant: a nested call for the same key is refused.
  // Work that hangs keeps the lock, so give it its own timeouts.
  // A failover, restart, eviction or clock jump can end the lock early.
  // Limit (SIGTERM, lost reply, full Redis): the key can stay until
  // its TTL ends.
  // Any other error, timeout or crash can have the same effect.
  // Limit (slow work): the lock expires 30 s after its last renewal,
  // so an outage of over 10 s can lose it, and the work is not told.
  // Locks are renewed together, so one key's error affects them all.
  // Work that has lost its lock also delays the renewals of the key's
  // next holder in this process, which can then lose the lock too.
  public boolean run(String key, Runnable work) {
    RLock lock = redisson.getLock(key);
    long owner = newOwner();
    // -1 means no leaseTime, so the watchdog renews the lock. Unlike
    // tryLock(), join() cannot be interrupted and abandon the lock.
    if (!lock.tryLockAsync(2, -1, SECONDS, owner)
        .toCompletableFuture().join()) {
      return false;
    }
    try {
      work.run();
      return true;
    } finally {
      unlock(lock, owner);
    }
  }

  // Replaces the thread id. A pooled thread would otherwise re-enter
  // a lock that a failed call left behind, and keep it alive.
  public static long newOwner() {
    return ThreadLocalRandom.current().nextLong(Long.MAX_VALUE);
  }

  // A failed unlock must not replace the result of the work.
  public static void unlock(RLock lock, long owner) {
    try {
      lock.unlockAsync(owner).toCompletableFuture().join();
    } catch (CompletionException e) {
      log.log(Level.WARNING, "lock expired or release failed", e);
    }
  }
}

// end
