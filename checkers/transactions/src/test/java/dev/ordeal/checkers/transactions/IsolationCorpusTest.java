package dev.ordeal.checkers.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.transactions.internal.isolation.IsolationJudge;
import dev.ordeal.history.Corpora;
import dev.ordeal.history.formats.JepsenEdn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that textbook histories satisfy exactly their known isolation levels. */
class IsolationCorpusTest {
  private static final Path CORPUS = Corpora.OWN.resolve("isolation");
  private static final int FIRST_LEVEL = 2;
  private static final int LEVELS = 10;

  static List<List<String>> rows() throws IOException {
    return Corpora.rows(CORPUS);
  }

  @ParameterizedTest
  @MethodSource("rows")
  void a_history_satisfies_its_known_levels(List<String> row) throws IOException {
    assertKnownLevels(CORPUS, row);
  }

  /** Checks the history that a row of the corpus names against each level that the row decides. */
  static void assertKnownLevels(Path corpus, List<String> row) throws IOException {
    List<String> columns = Corpora.columns(corpus);
    var judge = new IsolationJudge(JepsenEdn.parse(Files.readString(corpus.resolve(row.get(0)))));
    for (int at = FIRST_LEVEL; at < FIRST_LEVEL + LEVELS; at++) {
      Isolation level = Isolation.named(columns.get(at)).orElseThrow();
      if (!row.get(at).equals("?")) {
        assertThat(judge.keeps(level.rule(), level.order(), IsolationJudge.Priority.LAST))
            .as("%s: %s", row.get(0), level.word())
            .isEqualTo(Optional.of(row.get(at).equals("kept")));
      }
    }
  }
}
