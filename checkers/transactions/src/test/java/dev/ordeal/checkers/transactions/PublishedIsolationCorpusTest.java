package dev.ordeal.checkers.transactions;

import dev.ordeal.history.Corpora;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that histories published by other checkers satisfy exactly their known levels. */
@Corpora.ThirdParty
@Tag("ci")
class PublishedIsolationCorpusTest {
  private static Path corpus() {
    return Corpora.thirdParty().resolve("isolation");
  }

  static List<List<String>> rows() throws IOException {
    return Corpora.rows(corpus()).stream()
        .filter(row -> row.get(0).startsWith("published/"))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("rows")
  void a_history_satisfies_its_known_levels(List<String> row) throws IOException {
    IsolationCorpusTest.assertKnownLevels(corpus(), row);
  }
}
