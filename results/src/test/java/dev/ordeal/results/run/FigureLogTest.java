package dev.ordeal.results.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how metrics ({@code figure} lines) are parsed from node logs and aggregated. */
class FigureLogTest {
  @TempDir private Path run;

  @Test
  void figures_of_all_nodes_are_summed_up_by_name_and_whole() throws IOException {
    log("n1", "2026-11-21T10:22:31.123Z n1 figure votes was 3 of 5 nodes", "figure queue was 0.5");
    log("n2", "figure votes was 5 of 5 nodes\r", "figure votes was 2 of 3 nodes", "n2 ready");
    assertThat(NodeWork.in(run, List.of("n1", "n2", "n3")).figures())
        .containsExactly(
            new Figure("queue", "", 1, 0.5, 0.5, 0.5),
            new Figure("votes", "3 nodes", 1, 2, 2, 2),
            new Figure("votes", "5 nodes", 2, 3, 4, 5));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "figure was 3",
        "figure votes was",
        "figure votes was -3",
        "figure votes was 3 of",
        "figure votes was 3 of many nodes",
        "figure votes was 3 and more",
        "figure two words was 3",
        "disfigure votes was 3",
      })
  void a_line_that_says_something_else_is_passed_over(String line) throws IOException {
    log("n1", line, "figure other was 1");
    assertThat(NodeWork.in(run, List.of("n1")).figures())
        .extracting(Figure::name)
        .containsExactly("other");
  }

  @Test
  void too_many_names_are_passed_over() throws IOException {
    var lines = IntStream.range(0, 2 * FigureLog.FIGURES).mapToObj(i -> "figure f" + i + " was 1");
    log("n1", lines.toArray(String[]::new));
    assertThat(NodeWork.in(run, List.of("n1")).figures()).hasSize(FigureLog.FIGURES);
  }

  private void log(String node, String... lines) throws IOException {
    Files.writeString(run.resolve(node + ".log"), String.join("\n", lines) + "\n");
  }
}
