package dev.ordeal.checkers.linearizable;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Model.Step;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.history.History;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that a trial with a custom model passes only if it has looked at its keys after a crash.
 */
class UnobservedKeysTest {
  private static final Model<?> ANYTHING =
      Model.of("any", 0L, call -> call.inputAt(0), (state, call) -> Step.to(state));

  /** The keys 1 and 2 are used before a kill. Each digit is an operation on that key. */
  @ParameterizedTest
  @CsvSource({
    "12, 12, '', ''",
    "12, 1, key 2, ''",
    "'', 3, key 2, ''",
    "'', 1, key 2, ''",
    "12, 2, key 1, ''",
    "'', 2, '', 1 of the 2 keys",
    "13, 23, '', 1 of the 2 keys"
  })
  void a_key_must_be_read_unless_the_workload_has_left_it(
      String failed, String finalReads, String required, String note) {
    String text =
        operations("12", "ok")
            + "nemesis invoke kill targets one\nnemesis info kill nodes [n1] bit true\n"
            + operations(failed, "fail")
            + "nemesis invoke heal clients [n1] recovery-ms 1000\nnemesis info heal\n"
            + operations(finalReads, "ok");

    Verdict verdict = Linearizable.of(ANYTHING).check(History.parse(text));

    assertThat(verdict.evidence().causes())
        .filteredOn(gap -> gap.cause() == Gap.Cause.FINAL_STATE_UNKNOWN)
        .hasSize(required.isEmpty() ? 0 : 1)
        .allMatch(gap -> gap.text().contains("such as " + required));
    assertThat(verdict.evidence().notes())
        .hasSize(note.isEmpty() ? 0 : 1)
        .allMatch(one -> one.contains(note));
  }

  private static String operations(String keys, String type) {
    var text = new StringBuilder();
    keys.chars()
        .forEach(key ->
            text.append(
                "p0 invoke touch [%1$c nil]\np0 %2$s touch [%1$c nil]\n".formatted(key, type)));
    return text.toString();
  }
}
