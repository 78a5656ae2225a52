import callers.Caller;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

class FencedStockCaller {
  public static void main(String[] args) throws Exception {
    String url = System.getenv("JDBC_URL");
    var db = new JdbcTemplate(new DriverManagerDataSource(url));
    if (!Caller.IN_SUITE) {
      // Each probe of lockstep check has a new Redis, whose first token a shared row would reject.
      db = new JdbcTemplate(new SingleConnectionDataSource(url, true));
      db.execute("CREATE TEMP TABLE stock AS SELECT 7 AS id, 3 AS quantity, 0::bigint AS fence");
    }
    var stock = new FencedStock(Locks.connect(), db);
    Caller.serve(() -> {
      boolean written = stock.update(7, left -> {
        Caller.work();
        return left - 1;
      });
      if (written) {
        Caller.commit("");
      }
      return written;
    });
  }
}
