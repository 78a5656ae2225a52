// part setup

// Needs spring-data-redis and lettuce-core.
import io.lettuce.core.RedisURI;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.Delay;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.springframework.data.redis.connection.lettuce.*;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.script.RedisScript;

public record FencedReport(StringRedisTemplate redis) {
  private static final Logger log = System.getLogger("locks");

  // In Spring Boot, inject its template instead, and set
  // spring.data.redis.timeout, which is 60 s by default.
  // Leave its transaction support off, or commands run at the commit.
  // The URL must follow the primary, as a redis-sentinel:// URL does.
  // Redis Cluster needs a RedisClusterConfiguration.
  // Lettuce keeps timed-out commands in memory, so a long outage under
  // load fills the heap. Cap them with ClientOptions.requestQueueSize.
  // Limit (failover): if the connection to the old primary stays open,
  // commands fail until you restart the process.
  // Any other connection that goes silent has the same effect.
  // If the old primary stays writable, each server can have a holder.
  public static StringRedisTemplate connect() {
    var uri = RedisURI.create(
        System.getenv().getOrDefault("REDIS_URL", "redis://localhost"));
    var server = LettuceConnectionFactory.createRedisConfiguration(uri);
    // By default, Lettuce waits up to 30 s before it reconnects.
    var resources = ClientResources.builder()
        .reconnectDelay(Delay.constant(Duration.ofMillis(200))).build();
    // Without apply(), a rediss:// URL would connect without TLS.
    // The timeout also limits the handshake, slow in a new JVM.
    var client = LettuceClientConfiguration.builder().apply(uri)
        .clientResources(resources)
        .commandTimeout(Duration.ofSeconds(3)).build();
    var factory = new LettuceConnectionFactory(server, client);
    // Connect now, or throw. Otherwise the first callers try in turn.
    factory.setEagerInitialization(true);
    try {
      factory.start();
    } catch (RuntimeException e) {
      factory.destroy();
      resources.shutdown(); // or each attempt leaves threads behind
      throw e;
    }
    return new StringRedisTemplate(factory);
  }

  // end

  // part acquire

  public record Lock(String owner, long fence) {}

  // The hash tag {report} puts both keys in one Redis Cluster slot.
  private static final String LOCK = "lock:{report}";
  private static final String COUNTER = "fence:lock:{report}";

  // One script, so that no pause can come between SET and INCR.
  // Lettuce resends it after a lost reply, so the key may be our own.
  private static final RedisScript<Long> ACQUIRE = RedisScript.of("""
      if redis.call("set", KEYS[1], ARGV[1], "NX", "PX", ARGV[2])
          or redis.call("get", KEYS[1]) == ARGV[1] then
        return redis.call("incr", KEYS[2])
      end
      return 0""", Long.class);

  // Returns nothing if the lock is already held.
  public Optional<Lock> acquire(Duration ttl) {
    String owner = UUID.randomUUID().toString();
    long fence = redis.execute(ACQUIRE, List.of(LOCK, COUNTER),
        owner, Long.toString(ttl.toMillis()));
    return fence == 0
        ? Optional.empty() : Optional.of(new Lock(owner, fence));
  }

  // end

  // part write

  public static class StaleException extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  // The store accepts a higher token, or an equal one from the same
  // owner. A failover can make Redis issue one token to two clients.
  // It does not order the writes of one holder, so acquire a new token
  // after a write has failed.
  private static final String CHECK = """
      local fence = tonumber(ARGV[1])
      local highest = tonumber(redis.call("get", KEYS[2]) or "0")
      local owner = redis.call("get", KEYS[3]) or ""
      if fence < highest or (fence == highest and ARGV[2] ~= owner) then
        return false
      end
      redis.call("mset", KEYS[2], ARGV[1], KEYS[3], ARGV[2])
      """;

  private String checked(String script, Lock lock, String body) {
    String reply = redis.execute(
        RedisScript.of(CHECK + script, String.class),
        List.of("{report}", "{report}:fence", "{report}:owner"),
        Long.toString(lock.fence()), lock.owner(), body);
    if (reply == null) {
      throw new StaleException();
    }
    return reply;
  }

  public void write(Lock lock, String body) {
    checked("return redis.call('set', KEYS[1], ARGV[3])", lock, body);
  }

  // end

  // part read

  // Reading records the token too, which fences off earlier holders.
  public String read(Lock lock) {
    return checked("return redis.call('get', KEYS[1]) or ''", lock, "");
  }

  // end

  // part append

  private static final RedisScript<Long> RELEASE = RedisScript.of("""
      if redis.call("get", KEYS[1]) == ARGV[1] then
        return redis.call("del", KEYS[1])
      end
      return 0""", Long.class);

  // Rewrites the report. Returns false if the lock is already held.
  // After an error, the change may be saved; a retry applies it again.
  // Redis is also the store here. A failover, a restart or an eviction
  // can lose writes, or the highest token and with it the protection.
  // If Redis loses the counter, tokens are stale until it catches up.
  // Limit (failover): the client can need a restart, as its setup says.
  // Limit (SIGTERM, lost reply): the key can stay until its TTL ends.
  // Any other error, interrupt or crash can have the same effect.
  public boolean update(UnaryOperator<String> change) {
    Lock lock = acquire(Duration.ofSeconds(10)).orElse(null);
    if (lock == null) {
      return false;
    }
    try {
      write(lock, change.apply(read(lock)));
      return true;
    } finally {
      // Lettuce gives up on a command if its thread is interrupted.
      boolean interrupted = Thread.interrupted();
      try {
        if (redis.execute(RELEASE, List.of(LOCK), lock.owner()) == 0) {
          log.log(Level.WARNING, "lock expired before release");
        }
      } catch (RuntimeException e) {
        log.log(Level.WARNING, "release failed", e);
      }
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  public boolean append(String line) {
    return update(body -> body + line + "\n");
  }
}

// end
