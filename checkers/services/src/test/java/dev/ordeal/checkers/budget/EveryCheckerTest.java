package dev.ordeal.checkers.budget;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Checkers;
import dev.ordeal.checkers.Deadline;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.transactions.Isolation;
import dev.ordeal.checkers.vocabulary.Vocabulary;
import dev.ordeal.history.History;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs every checker on expensive histories, with deadlines that count how often they are polled. A
 * checker that no {@link Service} gets a verdict from fails the test.
 */
@Tag("ci")
class EveryCheckerTest {
  private static final int OPERATIONS = 200;
  private static final int MOST_POLLS = 20;

  /** Every part, key and level may look at the expired deadline, but no loop may go on. */
  private static final int MOST_LATE_POLLS = 200;

  private static final Map<List<?>, History> HISTORIES = new ConcurrentHashMap<>();

  static Stream<String> names() {
    var names = new ArrayList<>(Checkers.names());
    names.remove("provided");
    names.addAll(
        List.of(
            "jobs-again-after-2000ms",
            "rate-limit-20-in-1000ms",
            "cache-stale-for-500ms",
            "election-exclusive-within-100ms",
            "election-terms-within-100ms",
            "election-exclusive-terms-within-100ms",
            "detector-within-100ms",
            "routes-within-100ms-over-n1|n2",
            "list-append-read-committed",
            "list-append-serializable-without-durability",
            "multi-register-serializable",
            "multi-register-causal-without-durability",
            "bank-snapshot-isolation",
            "bank-serializable-without-durability"));
    Arrays.stream(Isolation.values()).forEach(level -> names.add("isolation-" + level.word()));
    return names.stream();
  }

  /** Returns the services whose operations a checker understands. */
  static List<Service> services(Checker checker) {
    Vocabulary words = checker.vocabulary();
    return words == Vocabulary.ofEverything()
        ? List.of(Service.ACTIONS)
        : Arrays.stream(Service.values())
            .filter(one -> words.read(history(one, Scenario.CONCURRENT)).isUnderstood())
            .toList();
  }

  private static History history(Service service, Scenario scenario) {
    return HISTORIES.computeIfAbsent(
        List.of(service, scenario), any -> scenario.of(service, OPERATIONS));
  }

  @ParameterizedTest
  @MethodSource("names")
  void a_check_ends_at_its_deadline_with_the_same_verdict_or_with_cause_and_fix(String name) {
    Checker checker = Checkers.named(name).orElseThrow();
    var results = EnumSet.noneOf(Validity.class);
    for (Service service : services(checker)) {
      for (Scenario scenario : Scenario.values()) {
        results.add(compare(checker, history(service, scenario), service + " " + scenario));
      }
    }
    assertThat(results)
        .as("add a Service on whose histories %s reaches a verdict", name)
        .containsAnyOf(Validity.VALID, Validity.INVALID);
  }

  private static Validity compare(Checker checker, History history, String what) {
    var polls = new AtomicLong();
    Verdict longest = judge(checker, history, MOST_POLLS, polls, what);
    long needed = Math.min(MOST_POLLS, polls.get());
    for (long allowed : needed == 0 ? new long[0] : new long[] {0, needed / 3}) {
      Verdict cut = judge(checker, history, allowed, new AtomicLong(), what);
      if (cut.validity() != Validity.UNKNOWN) {
        assertThat(longest.validity()).as(what).isIn(cut.validity(), Validity.UNKNOWN);
      } else if (!cut.reason().equals(longest.reason())) {
        assertThat(reasons(cut)).as(what).contains("60 s", "allow more time");
      }
    }
    return longest.validity();
  }

  private static String reasons(Verdict verdict) {
    return verdict.reason()
        + verdict.parts().values().stream().map(EveryCheckerTest::reasons).toList();
  }

  private static Verdict judge(
      Checker checker, History history, long allowed, AtomicLong polls, String what) {
    return Deadline.of(
            Duration.ofMinutes(1),
            () -> {
              if (polls.incrementAndGet() > allowed + MOST_LATE_POLLS) {
                throw new AssertionError(what + ": the check goes on after its deadline");
              }
              return polls.get() > allowed;
            })
        .judge(checker, history);
  }

  @Test
  void a_search_that_outgrows_a_small_heap_is_inconclusive() throws IOException {
    var process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx24m",
                "-XX:+UseSerialGC",
                "-XX:+ExitOnOutOfMemoryError",
                "-cp",
                System.getProperty("java.class.path"),
                SmallHeap.class.getName())
            .redirectErrorStream(true)
            .start();
    try (var out = process.getInputStream()) {
      assertThat(new String(out.readAllBytes(), StandardCharsets.UTF_8).lines())
          .filteredOn(line -> !line.startsWith("Picked up"))
          .hasSize(2)
          .allSatisfy(reason -> assertThat(reason).contains("after using 5 MiB", "-Xmx"));
    } finally {
      process.destroyForcibly();
    }
  }
}
