package dev.ordeal.workloads.conformance;

import static org.junit.jupiter.api.Assertions.assertAll;

import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the conformance suite with 100 seeds per workload, divided among the workload's entries.
 * Half of an entry's runs use the correct service, and the other half are divided among its bugs.
 * {@code -Dordeal.conformance.seeds} sets the seeds per workload, and {@code
 * -Dordeal.workloads=REGEX} selects entries.
 */
@Tag("benchmark")
class ConformanceTrial {
  private static final String ENTRIES = "dev.ordeal.workloads.conformance.Entries#selected";
  private static final int SEEDS = Integer.getInteger("ordeal.conformance.seeds", 100);

  @TempDir private Path store;

  @ParameterizedTest
  @MethodSource(ENTRIES)
  void a_correct_service_is_valid(Entry entry) {
    new Conformance(entry, store).checkCorrect(LongStream.rangeClosed(1, half(entry)));
  }

  @ParameterizedTest
  @MethodSource(ENTRIES)
  void each_bug_is_reported(Entry entry) {
    var conformance = new Conformance(entry, store);
    int bugs = entry.bugs().size();
    int runs = (half(entry) + bugs - 1) / bugs;
    assertAll(
        IntStream.range(0, bugs)
            .mapToObj(i ->
                () ->
                    conformance.checkBuggy(
                        entry.bugs().get(i), SEEDS / 2 + 1L + i * ((long) runs), runs)));
  }

  private static int half(Entry entry) {
    long variants =
        Entries.all().stream().filter(other -> other.factory().equals(entry.factory())).count();
    return (int) Math.ceil(SEEDS / 2.0 / variants);
  }
}
