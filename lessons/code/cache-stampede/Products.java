// Needs org.springframework.data:spring-data-redis and
// io.lettuce:lettuce-core.

// part setup

// include shared/Lettuce.java
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.springframework.data.redis.core.StringRedisTemplate;

// Create one for the whole process, such as a Spring bean, because
// only the callers of one instance share a rebuild.
public final class Products {
  private static final Duration TTL = Duration.ofSeconds(60);

  private final StringRedisTemplate redis;
  private final UnaryOperator<String> loadProduct;

  // loadProduct is your own query. It takes an ID, and returns the row
  // as JSON, or null if it is absent.
  public Products(
      StringRedisTemplate redis, UnaryOperator<String> loadProduct) {
    this.redis = redis;
    this.loadProduct = loadProduct;
  }

  public static StringRedisTemplate connect() {
    return Lettuce.connect();
  }

  private String rebuild(String id) {
    String row = loadProduct.apply(id);
    String json = row == null ? "null" : row;
    redis.opsForValue().set("product:" + id, json, TTL);
    return json;
  }

  // end

  // part handle

  private final Map<String, CompletableFuture<String>> rebuilds =
      new ConcurrentHashMap<>();

  // Returns the product as JSON, which is "null" if there is none.
  public String get(String id) {
    String hit = redis.opsForValue().get("product:" + id);
    if (hit != null) {
      return hit;
    }
    var mine = new CompletableFuture<String>(); // Java's promise
    var pending = rebuilds.putIfAbsent(id, mine);
    if (pending != null) {
      return pending.join();
    }
    try {
      String json = rebuild(id);
      mine.complete(json);
      return json;
    } catch (Throwable e) {
      mine.completeExceptionally(e); // or the others wait forever
      throw e;
    } finally {
      rebuilds.remove(id);
    }
  }

  // end
}
