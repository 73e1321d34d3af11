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

class ControlSessionsTest {
  private final Deque<ForeignRows> results = new ArrayDeque<>();
  private final List<Long> lengths = new ArrayList<>();
  private final ControlSessions controls =
      new ControlSessions(
          Duration.ofSeconds(20),
          length -> {
            lengths.add(length.toSeconds());
            return results.remove();
          });

  private static Map<RowKind, Long> rows(String... texts) {
    return Stream.of(texts)
        .collect(
            Collectors.groupingBy(
                text -> new RowKind("notes", RowKind.Type.TEXT, text), Collectors.counting()));
  }

  private void control(Map<RowKind, Long> seed, String... last) {
    results.add(new ForeignRows(seed, rows(last), Set.of(), Duration.ZERO));
  }

  private boolean explains(int seconds, String... texts) {
    return controls.explain(
        new ForeignRows(rows(), rows(texts), rows(texts).keySet(), Duration.ofSeconds(seconds)));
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
    assertThat(controls.background()).containsExactly("notes: text welcome");
  }

  @Test
  void random_texts_excuse_any_text() {
    control(rows(), "Ada");
    control(rows(), "Grace");

    assertThat(explains(8, "Edsger")).isTrue();
  }

  @Test
  void random_texts_from_before_the_load_excuse_nothing() {
    control(rows("Ada"), "Ada");
    control(rows("Grace"), "Grace");

    assertThat(explains(8, "garbage")).isFalse();
  }
}
