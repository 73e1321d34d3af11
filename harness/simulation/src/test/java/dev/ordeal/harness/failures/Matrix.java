package dev.ordeal.harness.failures;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Checkers;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.harness.HarnessFailure;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.trials.Registers;
import dev.ordeal.harness.trials.Witness;
import dev.ordeal.results.StoredRun;
import dev.ordeal.results.run.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Base class of the harness failure tests. For each {@link Failure} that a subclass supplies, it
 * tests that the failure is classified correctly, reported, and stored with its history, and that
 * no resources leak.
 */
@Timeout(120)
abstract class Matrix {
  @TempDir private Path folder;
  private final Witness witness = new Witness();

  @AfterEach
  void clear_the_interrupt_flag() {
    assertThat(Thread.interrupted()).isFalse();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("failures")
  void a_failure_is_classified_correctly_and_leaks_nothing(Failure failure) throws Exception {
    var before = Remains.now(folder);
    var store = folder.resolve("store");
    try (var bench = new Bench(store)) {
      var healthy = Registers.trial(store).observed(witness).stepTimeout(Duration.ofSeconds(1));
      Run run = null;
      Throwable thrown = null;
      try {
        run = failure.breaks().in(healthy, bench).run();
      } catch (Throwable end) {
        thrown = end;
      }
      assertClassified(failure, run, thrown);
      assertStored(failure, run);
    }
    Awaitility.await()
        .atMost(Duration.ofSeconds(20))
        .untilAsserted(() -> assertThat(Remains.now(folder).since(before)).isEmpty());
    assertTidy();
  }

  private void assertClassified(Failure failure, @Nullable Run run, @Nullable Throwable thrown) {
    if (run == null) {
      assertThat(thrown)
          .isExactlyInstanceOf(
              switch (failure.ending()) {
                case SETUP_FAILURE -> SetupFailure.class;
                case HARNESS_FAILURE -> HarnessFailure.class;
                default -> throw new AssertionError("it threw " + thrown, thrown);
              });
      assertThat(thrown.getMessage()).contains(failure.expectedTexts()).contains("-Dordeal.seed=7");
      return;
    }
    assertThat(run.outcome()).as(run.text()).isEqualTo(outcome(failure.ending()));
    // The verdict text truncates long lines.
    var beside =
        String.join(" ", StoredRun.open(run.directory()).conclusion().orElseThrow().suppressed());
    assertThat(flat(run.details() + beside)).contains(failure.expectedTexts());
    if (failure.ending().name().endsWith("REPORTED")) {
      assertThat(run.text()).containsAnyOf("problem:", "crashed by itself");
    }
  }

  /** Collapses whitespace, to undo the line wrapping of the verdict text. */
  private static String flat(String text) {
    return text.replaceAll("\\s+", " ");
  }

  private static Outcome outcome(Ending ending) {
    return switch (ending) {
      case VALID, VALID_AND_REPORTED -> Outcome.VALID;
      case VIOLATION_AND_REPORTED -> Outcome.INVALID;
      case INCONCLUSIVE -> Outcome.INCONCLUSIVE;
      case SETUP_FAILURE -> Outcome.SETUP_FAILURE;
      case HARNESS_FAILURE -> Outcome.HARNESS_FAILURE;
    };
  }

  /** Asserts that the conclusion is stored and that the stored history can be rechecked. */
  private void assertStored(Failure failure, @Nullable Run run) {
    for (Path directory : witness.directories()) {
      if (!Files.isDirectory(directory)) {
        continue;
      }
      var stored = StoredRun.open(directory);
      assertThat(stored.conclusion().orElseThrow().outcome()).isEqualTo(outcome(failure.ending()));
      var history = stored.history();
      if (run != null) {
        assertThat(history).isEqualTo(run.history());
      }
      var again = Checkers.named("linearizable-register").orElseThrow().check(history);
      assertThat(again.validity() == Validity.INVALID)
          .as("judged again")
          .isEqualTo(failure.ending() == Ending.VIOLATION_AND_REPORTED);
      assertThat(stored.text()).isNotBlank();
    }
  }

  /** Asserts that no partly written file and no data folder remains. */
  private void assertTidy() throws IOException {
    for (Path directory : witness.directories()) {
      if (Files.isDirectory(directory)) {
        try (var files = Files.list(directory)) {
          List<String> names = files.map(file -> file.getFileName().toString()).toList();
          assertThat(names).noneMatch(name -> name.startsWith(".") || name.equals("data"));
        }
      }
    }
  }
}
