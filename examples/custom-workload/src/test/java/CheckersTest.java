import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.linearizable.Linearizable;
import dev.ordeal.history.History;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests a model and a checker on short histories, without a cluster. */
class CheckersTest {
  static Model.Step<Set<Object>> step(Set<Object> possible, Model.Call call) {
    var next = new HashSet<>(possible);
    if (call.f().equals("write")) next.add(call.inputAt(1));
    else if (!call.f().equals("read")) return Model.Step.unknown(call);
    else if (call.seen()) next.retainAll(Collections.singleton(call.outputAt(1)));
    return next.isEmpty() ? Model.Step.illegal("expected one of " + possible) : Model.Step.to(next);
  }

  static final Model<?> BEST_EFFORT =
      Model.of("best-effort", Collections.singleton(null), c -> c.inputAt(0), CheckersTest::step);

  @Test
  void a_write_is_either_applied_or_dropped() {
    assertEquals(Validity.VALID, readsAfterTwoWrites(1, 1).validity());
    assertEquals(Validity.VALID, readsAfterTwoWrites(2, 2).validity());
    assertEquals(Validity.INVALID, readsAfterTwoWrites(2, 1).validity());
    assertEquals(Validity.INVALID, readsAfterTwoWrites(3, 3).validity());
  }

  @Test
  void a_negative_value_is_an_anomaly() {
    var history = History.parse("p0 invoke read [0 nil]\np0 ok read [0 -1]");
    var anomalies = RingTest.range(history).anomalies();
    assertEquals(List.of("negative"), anomalies.stream().map(Anomaly::name).toList());
  }

  private static Verdict readsAfterTwoWrites(int first, int second) {
    String history =
        """
        p0 invoke write [0 1]
        p0 ok write [0 1]
        p0 invoke write [0 2]
        p0 ok write [0 2]
        p0 invoke read [0 nil]
        p0 ok read [0 %s]
        p0 invoke read [0 nil]
        p0 ok read [0 %s]
        """;
    return Linearizable.of(BEST_EFFORT).check(History.parse(history.formatted(first, second)));
  }
}
