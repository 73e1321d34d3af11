package dev.ordeal.checkers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.linearizable.Linearizable;
import dev.ordeal.checkers.models.CasRegister;
import dev.ordeal.history.History;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/**
 * Tests that a {@link Deadline} stops a long search, is reported in the verdict, and applies only
 * to the check for which it was set.
 */
class DeadlineTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Deadline PASSED = Deadline.of(MINUTE, () -> true);

  private static final History CAS =
      History.parse(
          """
          p0 invoke cas [nil 1]
          p1 invoke cas [1 2]
          p2 invoke cas [2 3]
          p2 ok cas [2 3]
          p1 ok cas [1 2]
          p0 ok cas [nil 1]
          """);

  @Test
  void a_search_that_times_out_reports_its_time_limit() {
    var verdict = PASSED.judge(Linearizable.of(new CasRegister()), CAS);
    assertThat(verdict.validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(verdict.reason())
        .contains("the search of 3 operations gave up after 60 s", "allow more time");
  }

  @Test
  void a_deadline_holds_in_each_part_of_a_composed_checker_and_for_nothing_after_it() {
    var parts =
        Checker.compose(
            Map.of("inner", history -> Linearizable.of(new CasRegister()).check(history)));
    assertThat(PASSED.judge(parts, CAS).validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(Deadline.current()).isSameAs(Deadline.NONE);
    assertThat(parts.check(CAS).validity()).isEqualTo(Validity.VALID);
  }

  @Test
  void a_checker_that_throws_leaves_no_deadline_set() {
    Checker broken =
        history -> {
          throw new IllegalStateException("broken");
        };
    assertThatThrownBy(() -> PASSED.judge(broken, CAS)).hasMessage("broken");
    assertThat(Deadline.current()).isSameAs(Deadline.NONE);
  }

  @Test
  void with_time_left_the_verdict_is_the_same_as_without_a_deadline() {
    var calls = new AtomicLong();
    var later = Deadline.of(MINUTE, () -> calls.incrementAndGet() < 0);
    var checker = Linearizable.of(new CasRegister());
    assertThat(later.judge(checker, CAS)).isEqualTo(checker.check(CAS));
  }
}
