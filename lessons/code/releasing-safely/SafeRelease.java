// part setup

// Needs spring-data-redis and lettuce-core.
import io.lettuce.core.RedisURI;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.Delay;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.springframework.data.redis.connection.lettuce.*;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.script.RedisScript;

public record SafeRelease(StringRedisTemplate redis) {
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

  // part release

  private static final RedisScript<Long> RELEASE = RedisScript.of("""
      if redis.call("get", KEYS[1]) == ARGV[1] then
        return redis.call("del", KEYS[1])
      else
        return 0
      end""", Long.class);

  // Deletes the key if it holds our token. Returns whether it did.
  // It also returns false if Lettuce has resent a successful release.
  public boolean release(String key, String token) {
    return redis.execute(RELEASE, List.of(key), token) == 1;
  }

  // end

  // part usage

  // Returns false, without working, if the lock is held.
  // A failover, restart, eviction or clock jump can end the lock early.
  // Limit (slow work): after 10 s, another client can get the lock.
  // Limit (SIGTERM, lost reply): the key can stay until its TTL ends.
  // Any other error, interrupt or crash can have the same effect.
  public boolean run(Runnable work) {
    String key = "lock:stock-7";
    String token = UUID.randomUUID().toString();
    var values = redis.opsForValue();
    // After a lost reply and a resend, the key may be our own.
    if (!values.setIfAbsent(key, token, Duration.ofSeconds(10))
        && !token.equals(values.get(key))) {
      return false;
    }
    try {
      work.run();
      return true;
    } finally {
      // Lettuce gives up on a command if its thread is interrupted.
      boolean interrupted = Thread.interrupted();
      // Log a failed release, so that it cannot mask the result.
      try {
        if (!release(key, token)) {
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
}

// end
