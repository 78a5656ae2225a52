import callers.Caller;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.support.TransactionTemplate;

class FlashSaleCaller {
  public static void main(String[] args) throws Exception {
    var source = new DriverManagerDataSource(System.getenv("JDBC_URL"));
    // The work is a slow first query.
    var db = new JdbcTemplate(source) {
      @Override
      public <T> T queryForObject(String sql, Class<T> type, Object... values) {
        Caller.work();
        return super.queryForObject(sql, type, values);
      }
    };
    var tx = new TransactionTemplate(new DataSourceTransactionManager(source));
    var sale = new FlashSale(new Locks(Locks.connect()), tx, db);
    Caller.serve(() -> {
      boolean sold = sale.buy(7, java.util.UUID.randomUUID().toString());
      if (sold) {
        Caller.commit("");
      }
      return sold;
    });
  }
}
