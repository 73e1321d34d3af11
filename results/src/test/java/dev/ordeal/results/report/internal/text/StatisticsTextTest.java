package dev.ordeal.results.report.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Verdict;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the statistics of a verdict whose checks count the same thing. */
class StatisticsTextTest {
  private static String statistics(long keysOfOrder, long keysOfDurability) {
    var parts = new LinkedHashMap<String, Verdict>();
    parts.put("order", Verdict.valid().withStats(Map.of("keys", keysOfOrder)));
    parts.put("progress", Verdict.valid().withStats(Map.of("clients", 5L)));
    parts.put("durability", Verdict.valid().withStats(Map.of("keys", keysOfDurability)));
    return StatisticsText.statistics(Verdict.compose(parts));
  }

  @Test
  void a_statistic_on_which_the_checks_agree_is_shown_once() {
    assertThat(statistics(2, 2)).isEqualTo("keys 2, clients 5");
  }

  @Test
  void different_values_of_a_statistic_name_their_checks() {
    assertThat(statistics(2, 3)).isEqualTo("keys 2 (order), keys 3 (durability), clients 5");
  }
}
