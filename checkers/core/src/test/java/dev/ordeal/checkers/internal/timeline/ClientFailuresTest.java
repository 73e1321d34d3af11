package dev.ordeal.checkers.internal.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.history.History;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when the clients' failures confirm kills that the backend cannot probe. */
class ClientFailuresTest {
  @ParameterizedTest
  @CsvSource({"3, 3", "2, 2", "1, 0", "0, 0"})
  void most_kills_must_make_an_operation_fail(int failing, int confirmed) {
    var ops = new StringBuilder();
    for (int kill = 0; kill < 3; kill++) {
      ops.append(
          """
          @1s nemesis invoke kill
          @1s nemesis info   kill {nodes [n1], unverified effect}
          @2s p0 invoke read
          @3s p0 RESULT
          @4s nemesis invoke restart
          @4s nemesis info   restart
          """
              .replace("@", "" + (kill + 1))
              .replace("RESULT", kill < failing ? "fail read ! closed" : "ok read"));
    }

    var timeline = FaultTimeline.of(History.parse(ops.toString()), Map.of("kill", "restart"));

    assertThat(timeline.ofKind("kill").confirmed()).hasSize(confirmed);
  }

  @ParameterizedTest
  @CsvSource({"ok read, 0", "fail read ! closed, 1"})
  void one_coincidence_does_not_confirm_a_single_kill(String later, int confirmed) {
    var history =
        History.parse(
            """
            1s nemesis invoke kill
            1s nemesis info   kill {nodes [n1], unverified effect}
            2s p0 invoke read
            3s p0 fail read ! closed
            7s p0 invoke read
            8s p0 %s
            9s nemesis invoke restart
            9s nemesis info   restart
            """
                .formatted(later));

    assertThat(FaultTimeline.of(history, Map.of("kill", "restart")).ofKind("kill").confirmed())
        .hasSize(confirmed);
  }
}
