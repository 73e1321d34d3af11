package dev.ordeal.checkers.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.history.Corpora;
import dev.ordeal.history.formats.JepsenEdn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that the isolation checkers agree with Elle, apart from the listed exceptions, on the
 * histories of Elle's own test suite.
 */
@Corpora.ThirdParty
@Tag("ci")
class ElleHistoriesTest {
  private static final Pattern KEYWORD = Pattern.compile(":([a-z][a-z-]+)");

  /**
   * The histories on which the verdicts differ, by the number in the file name, with the reason.
   */
  private static final Map<String, String> DIFFERENT =
      Map.of(
          "024", "a value is read that nobody wrote, which Elle passes over",
          "027", "Elle is told that each key is sequential (:sequential-keys?)",
          "033", "Elle is told the order of the transactions (:transaction-order)",
          "035", "Elle is told the order of the transactions (:transaction-order)");

  private static Path corpus() {
    return Corpora.thirdParty().resolve("elle-tests");
  }

  static List<List<String>> rows() throws IOException {
    return Corpora.rows(corpus());
  }

  /** Returns the isolation levels for Elle's keywords, skipping those that Ordeal does not have. */
  private static List<Isolation> levels(String keywords) {
    return KEYWORD
        .matcher(keywords)
        .results()
        .map(found -> Isolation.named(found.group(1)))
        .flatMap(Optional::stream)
        .toList();
  }

  @ParameterizedTest
  @MethodSource("rows")
  void a_history_satisfies_the_same_levels_as_in_elle(List<String> row) throws IOException {
    // Columns: file, checker, options, validity, anomalies, violated levels, other levels violated
    // by implication.
    boolean isValid = row.get(3).equals("true");
    var history = JepsenEdn.parse(Files.readString(corpus().resolve(row.get(0))));
    List<Isolation> levels = levels(isValid ? row.get(2) : row.get(5) + row.get(6));
    List<Isolation> differently =
        levels.stream()
            .filter(level -> isKept(IsolationCheckers.any(level).check(history)) != isValid)
            .toList();
    boolean mayDiffer = Arrays.stream(row.get(0).split("-")).anyMatch(DIFFERENT::containsKey);
    assertThat(!differently.isEmpty())
        .as("%s is judged differently at %s", row.get(0), differently)
        .isEqualTo(mayDiffer);
  }

  private static boolean isKept(Verdict verdict) {
    assertThat(verdict.validity()).isNotEqualTo(Validity.UNKNOWN);
    return verdict.validity() == Validity.VALID;
  }
}
