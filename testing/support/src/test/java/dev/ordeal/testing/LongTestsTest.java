package dev.ordeal.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the runner of the long tests records each result, and keeps none of an earlier run.
 */
class LongTestsTest {
  @TempDir private Path folder;

  @BeforeEach
  void reset() {
    Samples.CALLS.clear();
    Samples.isBroken = true;
  }

  private List<String> results(Class<?> type, boolean passes) throws IOException {
    Path journal = folder.resolve("journal");
    assertThat(LongTests.run(type.getName(), journal)).isEqualTo(passes);
    return Files.readAllLines(journal).stream()
        .map(line -> line.replace("LongTestsTest$Samples$Mixed/", ""))
        .map(line -> line.replaceFirst("\t\\d+\t", " ").replaceFirst("\t.*: ", " ").strip())
        .toList();
  }

  @Test
  void a_rerun_repeats_every_long_method() throws IOException {
    assertThat(results(Samples.Mixed.class, false))
        .containsExactlyInAnyOrder(
            "pass passes()", "skip skips() needs a program", "fail fails_once(int) broken");

    Samples.CALLS.clear();
    Samples.isBroken = false;
    assertThat(results(Samples.Mixed.class, true))
        .containsExactlyInAnyOrder("pass passes()", "pass skips()", "pass fails_once(int)");
    assertThat(Samples.CALLS).containsExactlyInAnyOrder("passes", "skips", "fails 1", "fails 2");
  }

  @Test
  void an_inconclusive_trial_is_recorded_but_is_no_failure() throws IOException {
    assertThat(results(Samples.Undecided.class, true))
        .singleElement()
        .asString()
        .startsWith("inconclusive ");
  }

  @Test
  void a_failure_of_the_whole_class_is_recorded() throws IOException {
    assertThat(results(Samples.BrokenSetUp.class, false))
        .containsExactly("fail LongTestsTest$Samples$BrokenSetUp broken");
  }

  /** The tests to run. Maven ignores nested classes. */
  static final class Samples {
    static final List<String> CALLS = new ArrayList<>();
    static boolean isBroken;

    private Samples() {}

    private static void failIf(boolean condition) {
      if (condition) {
        throw new IllegalStateException("broken");
      }
    }

    static class Mixed {
      @Test
      void is_not_long() {
        CALLS.add("short");
      }

      @Test
      @Tag("long")
      void passes() {
        CALLS.add("passes");
      }

      @Test
      @Tag("long")
      void skips() {
        assumeFalse(isBroken, "needs a program");
        CALLS.add("skips");
      }

      @ParameterizedTest
      @ValueSource(ints = {1, 2})
      @Tag("long")
      void fails_once(int invocation) {
        CALLS.add("fails " + invocation);
        failIf(isBroken && invocation == 1);
      }
    }

    static class Undecided {
      @Test
      @Tag("long")
      void misses() {
        throw new AssertionError("expected the anomaly x, but found none\nt is INCONCLUSIVE");
      }
    }

    static class BrokenSetUp {
      @BeforeAll
      static void setUp() {
        failIf(isBroken);
      }

      @Test
      @Tag("long")
      void never_runs() {}
    }
  }
}
