package dev.ordeal.checkers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.ServiceLoader;
import java.util.TreeSet;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that checkers stop reading a long history when their deadline has expired. */
class ExpiredDeadlineTest {
  private static final Deadline EXPIRED = Deadline.of(Duration.ZERO, () -> true);

  private static History repeated(String f, IntFunction<@Nullable Object> input) {
    var history = History.builder();
    for (int i = 0; i < 70_000; i++) {
      Op op = Op.invoke(f, input.apply(i)).withProcess(0).withTime(i);
      history.add(op).add(op.ok().withTime(i));
    }
    return history.build();
  }

  @Test
  void every_named_checker_gives_up() {
    History history = repeated("read", any -> null);
    var names = new TreeSet<>(Checkers.names());
    ServiceLoader.load(CheckerProvider.class).forEach(provider -> names.remove(provider.name()));
    for (String name : names) {
      assertThat(EXPIRED.judge(Checkers.named(name).orElseThrow(), history).reason())
          .as(name)
          .contains("gave up");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "counter-durable, increment",
    "set-durable, add",
    "log-durable, append",
    "jobs-durable, enqueue"
  })
  void a_checker_gives_up_after_it_has_read_the_operations(String name, String f) {
    Checker checker = Checkers.named(name).orElseThrow();
    var reading = checker.vocabulary().read(repeated(f, i -> i + 1));
    assertThat(EXPIRED.judge(any -> checker.judge(reading), reading.plain()).reason())
        .contains("gave up");
  }
}
