package dev.ordeal.checkers.internal.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.history.History;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which injected faults explain the crash of a node. */
class CrashTest {
  @ParameterizedTest
  @CsvSource({
    "exhaust-heap, true",
    "starve-memory, true",
    "starve-files, true",
    "full-disk, true",
    "starve-cpu, false",
    "pause, false"
  })
  void a_node_may_exit_when_it_runs_out_of_a_resource(String kind, boolean isExplained) {
    var history =
        History.parse(
            """
            1s nemesis invoke KIND
            1s nemesis info   KIND {nodes [n1], bit true}
            3s nemesis invoke heal
            3s nemesis info   heal {crashes [{node n1, ago-ms 1000, reason exited, log last}]}
            """
                .replace("KIND", kind));

    assertThat(Crash.in(FaultTimeline.of(history, Map.of(kind, "undo"))))
        .singleElement()
        .matches(crash -> crash.cause().isPresent() == isExplained);
  }
}
