package dev.ordeal.nemesis.internal.experiments.sessions;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.internal.experiments.planner.Experiment;
import dev.ordeal.nemesis.internal.experiments.planner.Listed;
import java.util.List;
import org.junit.jupiter.api.Test;

class EstimateTest {
  private static final List<Experiment> LIST =
      List.of(Listed.sharing("kill a"), Listed.sharing("kill b"), Listed.of("app", "drop", 60));

  @Test
  void restarts_that_may_be_shared_give_a_range() {
    assertThat(new Estimate(ofSeconds(100), ofSeconds(1), ofSeconds(10), 1, false).text(LIST))
        .isEqualTo("3 experiments, 1 to 2 restarts, about 3 to 5 min left");
  }

  @Test
  void the_quick_list_has_one_check_for_each_form() {
    var list = List.<Experiment>of(Listed.sharing("lose a"), Listed.sharing("lose b"));

    assertThat(new Estimate(ofSeconds(1), ofSeconds(28), ofSeconds(0), 1, true).text(list))
        .endsWith("about 30 s left");
  }

  @Test
  void copies_do_not_shorten_the_longest_experiment() {
    assertThat(new Estimate(ofSeconds(1), ofSeconds(1), ofSeconds(0), 4, false).text(LIST))
        .endsWith("about 70 s left");
  }
}
