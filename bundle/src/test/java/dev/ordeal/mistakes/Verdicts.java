package dev.ordeal.mistakes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.InconclusiveError;
import dev.ordeal.harness.Run;

/** Assertions on what a user reads. */
final class Verdicts {
  private Verdicts() {}

  /** Asserts that a run is inconclusive with a code, and that its text matches a pattern. */
  static void assertFinding(Run run, String code, String pattern) {
    assertThatThrownBy(run::assertValid).isInstanceOf(InconclusiveError.class);
    assertThat(oneLine(run)).containsPattern("findings: .*" + code).containsPattern(pattern);
  }

  static String oneLine(Run run) {
    return run.text().replaceAll("\\s+", " ");
  }
}
