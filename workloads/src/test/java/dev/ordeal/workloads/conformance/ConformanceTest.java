package dev.ordeal.workloads.conformance;

import dev.ordeal.workloads.conformance.BookingService.BookingBug;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the conformance suite, which tests every built-in workload against correct and buggy
 * reference services, with one seed and one bug for each workload.
 */
@Tag("ci")
class ConformanceTest {
  private static final String ENTRIES = "dev.ordeal.workloads.conformance.Entries#selected";

  @TempDir private Path store;

  @ParameterizedTest
  @MethodSource(ENTRIES)
  void a_correct_service_is_valid(Entry entry) {
    new Conformance(entry, store).checkCorrect(LongStream.of(1));
  }

  /** Entries take different bugs, so that similar entries cover more of them together. */
  @ParameterizedTest
  @MethodSource(ENTRIES)
  void a_bug_is_reported(Entry entry) {
    int position = Entries.all().stream().map(Entry::name).toList().indexOf(entry.name());
    int bug = position % entry.bugs().size();
    new Conformance(entry, store).checkBuggy(entry.bugs().get(bug), bug + 1, 1);
  }

  /**
   * With seed 14, the client's retries hide the requests that published. With seed 22, the bookings
   * of the failing probes keep a lagging view behind.
   */
  @ParameterizedTest
  @CsvSource({
    "0, PUBLISHES_ROLLED_BACK, 14, partial-effect",
    "1, STEP_FAILS, 22, no-progress",
    "1, STEP_FAILS, 26, no-progress"
  })
  void requests_that_ordeal_repeats_mask_no_bug(
      int entry, BookingBug bug, long seed, String anomaly) {
    var conformance = new Conformance(BookingService.entries().get(entry), store);

    conformance.prepare(seed, Set.of(bug)).trial().run().assertAnomaly(anomaly);
  }
}
