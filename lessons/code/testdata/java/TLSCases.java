import java.util.List;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

/** Runs with a rediss:// URL, and prints whether each sample's client would use TLS. */
public class TLSCases {
  public static void main(String[] args) {
    for (var redis : List.of(FirstLock.connect(), SafeRelease.connect(), FencedReport.connect())) {
      System.out.println(((LettuceConnectionFactory) redis.getConnectionFactory()).isUseSsl());
    }
    System.exit(0);
  }
}
