package dev.ordeal.checkers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the methods with which a user writes a keyed model and combines checkers. */
class CustomCheckerTest {
  @Test
  void a_call_returns_the_elements_of_a_keyed_operation() {
    var call = new Model.Call(0, "read", Op.invoke("read", 3, null).value(), true, List.of(3L, 7L));
    assertThat(call.inputAt(0)).isEqualTo(3L);
    assertThat(call.inputAt(1)).isNull();
    assertThat(call.outputAt(1)).isEqualTo(7L);
    assertThatIllegalArgumentException().isThrownBy(() -> call.outputAt(2));
  }

  @Test
  void a_missing_element_is_never_taken_for_null() {
    var call = new Model.Call(0, "read", 3L, false, null);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> call.inputAt(0))
        .withMessage("the input of read must be a list with index 0, but was 3");
    assertThatIllegalStateException()
        .isThrownBy(() -> call.outputAt(1))
        .withMessageContaining("call.seen()");
  }

  @Test
  void two_composed_checkers_report_in_order_and_need_different_names() {
    var history = History.parse("p0 invoke read\np0 ok read 1");
    assertThat(
            Checker.compose("z", finding("first"), "a", finding("second"))
                .check(history)
                .anomalies())
        .extracting(Anomaly::name)
        .containsExactly("first", "second");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Checker.compose("a", finding("first"), "a", finding("second")));
  }

  private static Checker finding(String name) {
    return history -> Verdict.of(List.of(Anomaly.of(name, "a reason", history.get(1))));
  }
}
