import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests the flash sale's samples in a Spring context, on PostgreSQL. Each case sells its own item. */
class SaleCases {
  @EnableTransactionManagement
  static class Transactions {}

  /** Has the two mistakes that the lesson describes. */
  static class WrongSale {
    @Transactional
    public boolean buy(int item) {
      return locks.run("lock:stock-" + item, () -> sell(item));
    }

    public boolean sellsInATransaction(int item) {
      return sell(item);
    }

    @Transactional
    public boolean sell(int item) {
      db.update("UPDATE stock SET quantity = ? WHERE id = ?", quantity(item) - 1, item);
      db.update("INSERT INTO orders VALUES (?, ?)", item, Thread.currentThread().getName());
      return TransactionSynchronizationManager.isActualTransactionActive();
    }
  }

  /** Runs a step just before the next commit. */
  static class Manager extends DataSourceTransactionManager {
    private static final long serialVersionUID = 1;

    @Override
    protected void doCommit(DefaultTransactionStatus status) {
      beforeCommit.getAndSet(() -> {}).run();
      super.doCommit(status);
    }
  }

  static final AtomicReference<Runnable> beforeCommit = new AtomicReference<>(() -> {});
  static final JdbcTemplate db = new JdbcTemplate(new DriverManagerDataSource(System.getenv("JDBC_URL")));
  static final Locks locks = new Locks(RedissonCases.redisson);
  static final AnnotationConfigApplicationContext spring = new AnnotationConfigApplicationContext();

  static {
    Manager manager = new Manager();
    manager.setDataSource(db.getDataSource());
    spring.registerBean(Manager.class, () -> manager);
    spring.registerBean(TransactionTemplate.class, () -> new TransactionTemplate(manager));
    spring.registerBean(JdbcTemplate.class, () -> db);
    spring.registerBean(Locks.class, () -> locks);
    spring.register(Transactions.class, FlashSale.class, WrongSale.class);
    spring.refresh();
  }

  final FlashSale sale = spring.getBean(FlashSale.class);
  final WrongSale wrong = spring.getBean(WrongSale.class);
  final TransactionTemplate tx = spring.getBean(TransactionTemplate.class);

  static int stock(int item, int quantity) {
    db.update("INSERT INTO stock (id, quantity) VALUES (?, ?)", item, quantity);
    return item;
  }

  static int quantity(int item) {
    return db.queryForObject("SELECT quantity FROM stock WHERE id = ?", int.class, item);
  }

  static int orders(int item) {
    return db.queryForObject("SELECT count(*) FROM orders WHERE item = ?", int.class, item);
  }

  static boolean isLocked(int item) {
    return RedissonCases.redisson.getLock("lock:stock-" + item).isLocked();
  }

  /** Lets a second buyer read the stock between the unlock and the commit of the first. */
  Future<Boolean> buyBeforeALateCommit(int item, IntPredicate second) {
    var rival = new AtomicReference<Future<Boolean>>();
    beforeCommit.set(() -> {
      Cases.expect("locked at the commit", isLocked(item), false);
      rival.set(Cases.start(() -> second.test(item)));
      Cases.await("the rival has read the stock and waits for the row",
          () -> db.queryForObject("SELECT count(*) FROM pg_locks WHERE NOT granted", int.class) > 0);
    });
    wrong.buy(item);
    return rival.get();
  }

  void testTransactionalCommitsAfterTheUnlockAndOversells() {
    int item = stock(101, 1);
    Cases.expect("the rival bought", Cases.result(buyBeforeALateCommit(item, wrong::buy)), true);
    Cases.expect("orders", orders(item), 2);
  }

  void testFlashSaleDoesNotOversellAfterALateCommit() throws Exception {
    int item = stock(109, 1);
    var rival = buyBeforeALateCommit(item, i -> sale.buy(i, "second"));
    var error = Cases.expectThrown(ExecutionException.class, () -> rival.get(1, TimeUnit.MINUTES));
    Cases.expect("the rival's error", error.getCause().getClass(), ConcurrencyFailureException.class);
    Cases.expect("orders and stock", List.of(orders(item), quantity(item)), List.of(1, 0));
  }

  void testCallWithinABeanStartsNoTransaction() {
    int item = stock(102, 2);
    Cases.expect("within the bean", wrong.sellsInATransaction(item), false);
    db.update("DELETE FROM orders WHERE item = ?", item);
    Cases.expect("through the proxy", wrong.sell(item), true);
  }

  void testFlashSaleCommitsBeforeTheUnlock() throws Exception {
    int item = stock(103, 1);
    List<Boolean> lockedAtCommit = new CopyOnWriteArrayList<>();
    beforeCommit.set(() -> lockedAtCommit.add(isLocked(item)));
    Cases.expect("bought", sale.buy(item, "first"), true);
    Cases.expect("locked at the commit", lockedAtCommit, List.of(true));
    Cases.expectThrown(FlashSale.SoldOut.class, () -> sale.buy(item, "second"));
    Cases.expect("locked afterwards", isLocked(item), false);
    Cases.expect("orders and stock", List.of(orders(item), quantity(item)), List.of(1, 0));
  }

  void testFlashSaleRefusesAnOuterTransaction() {
    int item = stock(104, 1);
    tx.executeWithoutResult(status -> {
      try {
        Cases.expectThrown(IllegalTransactionStateException.class, () -> sale.buy(item, "first"));
      } catch (Exception e) {
        throw new AssertionError(e);
      }
    });
  }

  void testFencedStockRejectsStaleAndRolledBackTokens() {
    int item = stock(105, 10);
    var stock = new FencedStock(RedissonCases.redisson, db);
    IntUnaryOperator overtaken = left -> {
      TemplateCases.redis.delete("lock:stock-" + item);
      Cases.expect("the next holder wrote", Cases.result(Cases.start(() -> stock.update(item, n -> n - 3))), true);
      return left - 1;
    };
    Cases.expect("the stale holder wrote", stock.update(item, overtaken), false);

    TemplateCases.redis.opsForValue().decrement("redisson_lock_token:{lock:stock-" + item + "}");
    Cases.expect("a reissued token wrote", stock.update(item, n -> n - 1), false);
    Cases.expect("a new token wrote", stock.update(item, n -> n - 1), true);
    Cases.expect("quantity", quantity(item), 6);
  }

  void testFlashSaleRefusesNegativeStock() throws Exception {
    Cases.expectThrown(FlashSale.SoldOut.class, () -> sale.buy(stock(106, -1), "first"));
  }

  void testFencedStockSurvivesAnInterruptAndALostCounter() {
    int item = stock(107, 10);
    var stock = new FencedStock(RedissonCases.redisson, db);
    Thread.currentThread().interrupt();
    boolean wrote = stock.update(item, n -> n - 1);
    Thread.interrupted();
    Cases.expect("wrote, and still locked", List.of(wrote, isLocked(item)), List.of(true, false));

    String counter = "redisson_lock_token:{lock:stock-" + item + "}";
    TemplateCases.redis.delete(counter);
    Cases.expect("wrote without the counter", stock.update(item, n -> n - 1), false);
    TemplateCases.redis.opsForValue().set(counter, db.queryForObject("SELECT fence FROM stock WHERE id = ?", String.class, item));
    Cases.expect("wrote after the repair", stock.update(item, n -> n - 1), true);
  }

  void testMissingStockKeyIsNotSoldOut() throws Exception {
    var lockFree = new LockFreeSale(TemplateCases.redis, tx, db);
    var error = Cases.expectThrown(DataAccessException.class, () -> lockFree.buy(stock(108, 1), "first"));
    Cases.expect("names the key", error.getMostSpecificCause().getMessage().contains("stock:{108} is not set"), true);
  }

  void testLockFreeSaleSellsEachItemOnce() {
    var lockFree = new LockFreeSale(TemplateCases.redis, tx, db);
    // With 8 reservations for 3 items, Redis has lost some, and only the database stops the rest.
    for (int reservations : new int[] {3, 8}) {
      int item = stock(110 + reservations, 3);
      TemplateCases.redis.opsForValue().set("stock:{" + item + "}", Integer.toString(reservations));
      Cases.expect("bought twice", List.of(lockFree.buy(item, "first"), lockFree.buy(item, "first")), List.of(true, true));
      var buyers = IntStream.range(0, 10).mapToObj(i -> Cases.start(() -> lockFree.buy(item, "buyer " + i))).toList();
      Cases.expect("other buyers served", buyers.stream().filter(Cases::result).count(), 2L);
      Cases.expect("orders and stock", List.of(orders(item), quantity(item)), List.of(3, 0));
      Cases.expect("reservations", TemplateCases.redis.opsForSet().size("buyers:{" + item + "}"), (long) reservations);
    }
  }

  void testAnotherConstraintIsNotTakenForAnEarlierOrder() throws Exception {
    db.execute("CREATE UNIQUE INDEX ON orders (item) WHERE item = 90");
    db.update("INSERT INTO orders VALUES (90, 'imported')");
    TemplateCases.redis.opsForValue().set("stock:{90}", "1");
    var sale = new LockFreeSale(TemplateCases.redis, spring.getBean(TransactionTemplate.class), db);
    Cases.expectThrown(DataAccessException.class, () -> sale.buy(90, "new"));
  }
}
