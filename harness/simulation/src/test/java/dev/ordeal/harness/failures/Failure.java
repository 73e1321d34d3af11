package dev.ordeal.harness.failures;

import dev.ordeal.harness.Trial;
import java.util.List;

/**
 * One test case of {@link Matrix}: an injected harness failure and its expected outcome.
 *
 * @param what describes what fails, and when
 * @param ending the expected outcome
 * @param breaks injects the failure into a valid trial
 * @param expectedTexts texts that the message must contain, such as the cause and a hint
 */
record Failure(String what, Ending ending, Breaks breaks, List<String> expectedTexts) {

  /** Injects a failure into a trial that would otherwise be valid. */
  interface Breaks {
    Trial in(Trial healthy, Bench bench) throws Exception;
  }

  static Failure of(String what, Ending ending, Breaks breaks, String... expectedTexts) {
    return new Failure(what, ending, breaks, List.of(expectedTexts));
  }

  @Override
  public String toString() {
    return what + ": " + ending.name().toLowerCase(java.util.Locale.ROOT).replace('_', ' ');
  }
}
