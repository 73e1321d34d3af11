package dev.ordeal.harness.internal.run.experiments;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.actions.ForeignRows;
import dev.ordeal.checkers.actions.internal.RowKind;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BackgroundSurveyTest {
  private final Deque<ForeignRows> results = new ArrayDeque<>();
  private final List<Long> lengths = new ArrayList<>();
  private final BackgroundSurvey controls = new BackgroundSurvey(Duration.ofSeconds(20));

  private ForeignRows run(Duration length) {
    lengths.add(length.toSeconds());
    return results.remove();
  }

  private static Map<RowKind, Long> rows(String... texts) {
    return Stream.of(texts)
        .collect(
            Collectors.groupingBy(
                text -> new RowKind("notes", RowKind.Type.TEXT, text), Collectors.counting()));
  }

  private void control(Map<RowKind, Long> seed, String... last) {
    results.add(new ForeignRows(seed, rows(last), Set.of(), Map.of(), Duration.ZERO));
  }

  private boolean explains(int seconds, String... texts) {
    return controls
        .explain(
            new ForeignRows(
                rows(), rows(texts), Set.of(), rows(texts), Duration.ofSeconds(seconds)),
            this::run)
        .equals(rows(texts).keySet());
  }

  @Test
  void a_control_is_repeated_only_for_rows_that_appear_later() {
    control(rows());
    control(rows(), "digest");

    assertThat(explains(8, "garbage")).isFalse();
    assertThat(explains(12, "garbage")).isFalse();
    assertThat(explains(300, "digest")).isTrue();
    assertThat(lengths).containsExactly(28L, 320L);
  }

  @Test
  void late_seed_data_excuses_no_other_text() {
    control(rows("welcome"), "welcome", "plan");
    control(rows(), "welcome", "plan");

    assertThat(explains(8, "welcome", "garbage")).isFalse();
    assertThat(controls.background()).containsOnlyKeys("notes: text like welcome");
  }

  @Test
  void random_seed_data_is_counted_once_for_each_start() {
    control(rows(), "a", "b");
    control(rows("c", "d"), "c", "d");

    assertThat(explains(8, "e", "f")).isTrue();
    assertThat(explains(8, "e", "f", "g", "h")).isTrue();
    assertThat(explains(8, "e", "f", "garbage")).isFalse();
    assertThat(explains(8, "garbage")).isFalse();
  }

  @Test
  void random_texts_that_keep_coming_have_no_limit() {
    results.add(
        new ForeignRows(rows(), rows("a", "b"), rows("").keySet(), Map.of(), Duration.ZERO));
    control(rows(), "c", "d");

    assertThat(explains(8, "e", "f", "g")).isTrue();
  }
}
