import callers.Caller;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

class FencedStockCaller {
  public static void main(String[] args) throws Exception {
    var db = new JdbcTemplate(new DriverManagerDataSource(System.getenv("JDBC_URL")));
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
