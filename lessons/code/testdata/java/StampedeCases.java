import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** Counts the queries of Products, which the fault suite does not. */
class StampedeCases {
  private static final int READERS = 10;

  /** Returns once every reader waits, either in a query or for another reader's. */
  private static List<Future<String>> startReaders(Callable<String> read) {
    TemplateCases.redis.hasKey("warmup"); // so that no reader waits for the connection
    var threads = new ConcurrentLinkedQueue<Thread>();
    var readers = Stream.generate(() -> Cases.start(() -> {
      threads.add(Thread.currentThread());
      return read.call();
    })).limit(READERS).toList();
    Cases.await("every reader waits", () -> threads.stream().filter(StampedeCases::joins).count() == READERS);
    return readers;
  }

  private static boolean joins(Thread thread) {
    return Stream.of(thread.getStackTrace()).anyMatch(frame ->
        frame.getClassName().equals(CompletableFuture.class.getName()) && frame.getMethodName().equals("join"));
  }

  void testTenReadersMakeOneQuery() {
    var row = new CompletableFuture<String>();
    var queries = new AtomicInteger();
    var products = new Products(TemplateCases.redis, id -> {
      queries.incrementAndGet();
      return id.equals("hot") ? row.join() : null;
    });
    var readers = startReaders(() -> products.get("hot"));
    Cases.expect("queries for ten readers", queries.get(), 1);
    Cases.expect("an absent product, meanwhile", Cases.result(Cases.start(() -> products.get("absent"))), "null");

    row.complete("100");
    readers.forEach(reader -> Cases.expect("product", Cases.result(reader), "100"));
    Cases.expect("hits", List.of(products.get("hot"), products.get("absent")), List.of("100", "null"));
    Cases.expect("queries for both products", queries.get(), 2);
    Cases.expect("has a TTL", TemplateCases.redis.getExpire("product:hot") > 0, true);

    TemplateCases.redis.delete("product:hot");
    products.get("hot");
    Cases.expect("queries after an expiry", queries.get(), 3);
  }

  void testAFailedQueryFailsOnlyItsOwnReaders() throws Exception {
    var row = new CompletableFuture<String>();
    var products = new Products(TemplateCases.redis, id -> row.isDone() ? "100" : row.join());
    var readers = startReaders(() -> products.get("failing"));
    row.completeExceptionally(new IllegalStateException("the database is down"));
    for (var reader : readers) {
      Cases.expectThrown(ExecutionException.class, () -> reader.get(1, TimeUnit.MINUTES));
    }
    Cases.expect("the next read", products.get("failing"), "100");
  }
}
