package dev.ordeal.checkers.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.transactions.internal.isolation.IsolationJudge;
import dev.ordeal.history.formats.JepsenEdn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that textbook and published histories satisfy exactly the isolation levels that they are
 * known to satisfy.
 */
class IsolationCorpusTest {
  private static final Path CORPUS = Path.of("src/test/resources/corpora/isolation");
  private static final int FIRST_LEVEL = 2;
  private static final int LEVELS = 10;

  static List<String> rows() throws IOException {
    List<String> rows = Files.readAllLines(CORPUS.resolve("VERDICTS.tsv"));
    return rows.subList(1, rows.size());
  }

  @ParameterizedTest
  @MethodSource("rows")
  void is_judged_as_it_is_known(String row) throws IOException {
    String[] head = Files.readAllLines(CORPUS.resolve("VERDICTS.tsv")).get(0).split("\t", -1);
    String[] fields = row.split("\t", -1);
    var history = JepsenEdn.parse(Files.readString(CORPUS.resolve(fields[0])));
    var judge = new IsolationJudge(history);
    for (int at = FIRST_LEVEL; at < FIRST_LEVEL + LEVELS; at++) {
      Isolation level = Isolation.named(head[at]).orElseThrow();
      if (!fields[at].equals("?")) {
        assertThat(judge.keeps(level.rule(), level.order()))
            .as("%s: %s", fields[0], level.word())
            .isEqualTo(Optional.of(fields[at].equals("kept")));
      }
    }
  }
}
