import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.history.History;
import org.junit.jupiter.api.Test;

class BoundedStalenessTest {
  static Verdict check(String readTime, long result) {
    String history =
        """
        1.0s p0 invoke bid 7
        1.1s p0 ok     bid 7
        %1$s p1 invoke read
        %1$s p1 ok     read %2$d
        """;
    return new BoundedStaleness(ofSeconds(2))
        .check(History.parse(history.formatted(readTime, result)));
  }

  @Test
  void a_late_read_must_have_the_bid() {
    assertEquals(Validity.VALID, check("5.0s", 7).validity());
    assertEquals(Validity.INVALID, check("5.0s", 0).validity());
    System.out.println(check("5.0s", 0).anomalies().get(0).because());
  }

  @Test
  void an_early_read_proves_nothing() {
    assertEquals(Validity.UNKNOWN, check("2.0s", 0).validity());
  }
}
