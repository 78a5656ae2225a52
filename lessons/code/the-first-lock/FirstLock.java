// part setup

// Needs spring-data-redis and lettuce-core.
import io.lettuce.core.RedisURI;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.Delay;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeoutException;
import org.springframework.data.redis.connection.lettuce.*;
import org.springframework.data.redis.core.StringRedisTemplate;

public record FirstLock(StringRedisTemplate redis) {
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

  // Returns the token, or nothing if the lock is held.
  public Optional<String> acquire(String key, Duration ttl) {
    if (ttl.toMillis() < 1) { // -1 would set a key that never expires
      throw new IllegalArgumentException("ttl must be at least 1 ms");
    }
    String token = UUID.randomUUID().toString();
    // With a Duration, setIfAbsent sends one SET with NX and the TTL.
    Boolean set = redis.opsForValue().setIfAbsent(key, token, ttl);
    // Lettuce resends a command whose reply is lost, so the key that
    // blocked this SET may be our own.
    boolean ours = Boolean.TRUE.equals(set)
        || token.equals(redis.opsForValue().get(key));
    return ours ? Optional.of(token) : Optional.empty();
  }

  // end

  // part wait

  // Retries with jitter until it succeeds or the wait is over.
  public String acquire(String key, Duration ttl, Duration wait)
      throws InterruptedException, TimeoutException {
    long start = System.nanoTime();
    do {
      Optional<String> token = acquire(key, ttl);
      if (token.isPresent()) {
        return token.get();
      }
      Thread.sleep(ThreadLocalRandom.current().nextLong(200, 300));
    } while (System.nanoTime() - start < wait.toNanos());
    throw new TimeoutException("lock is busy");
  }

  // end

  // part usage

  // A failover, restart, eviction or clock jump can end the lock early.
  // Limit (failed work, SIGTERM): the key stays until its TTL ends.
  // Any other error, interrupt or crash can have the same effect.
  // The next lesson adds the release.
  // Limit (lost reply): if SET times out, its key can stay too.
  // Limit (slow work): after 10 s, another client can get the lock.
  public void run(Runnable work)
      throws InterruptedException, TimeoutException {
    Duration ttl = Duration.ofSeconds(10);
    acquire("lock:invoice-42", ttl, Duration.ofSeconds(15));
    work.run();
  }
}

// end
