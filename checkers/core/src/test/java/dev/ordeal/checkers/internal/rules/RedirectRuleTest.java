package dev.ordeal.checkers.internal.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.internal.events.UndeclaredRedirect;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RedirectRuleTest {
  @ParameterizedTest
  @CsvSource({
    "first kill first, INVALID",
    "first kill other first, INVALID",
    "first other first kill first, UNKNOWN",
    "first kill first other, UNKNOWN"
  })
  void a_violation_stands_only_if_other_pages_occur_between_a_fault_and_a_success(
      String events, Validity expected) {
    var ops = History.builder();
    int process = 0;
    for (String event : events.split(" ", -1)) {
      Op write = Op.invoke("create").withProcess(process++).withTime(Math.max(0, ops.lastTime()));
      switch (event) {
        case "kill" -> History.parse("nemesis invoke kill\nnemesis info kill").forEach(ops::add);
        case "first" -> ops.add(write).add(write.ok(1));
        default -> ops.add(write).add(write.info(UndeclaredRedirect.error("/other")));
      }
    }
    History history = ops.build();
    var lost = Verdict.of(List.of(Anomaly.of("lost-effect", "it is lost", history.get(1))));

    var timeline = FaultTimeline.of(history, Map.of("kill", "restart"));

    assertThat(RedirectRule.appliedTo(lost, timeline).validity()).isEqualTo(expected);
  }
}
