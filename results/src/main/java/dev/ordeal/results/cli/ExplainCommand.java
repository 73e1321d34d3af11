package dev.ordeal.results.cli;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.anomalies.AnomalyKind;
import dev.ordeal.checkers.anomalies.AnomalyTable;
import dev.ordeal.results.report.internal.text.Screen;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The {@code explain} command: prints the manual's entry for an anomaly or a finding. */
@Command(
    name = "explain",
    description =
        "Explains an anomaly or a finding that a verdict names, with its causes or its fix.",
    mixinStandardHelpOptions = true)
final class ExplainCommand implements Callable<Integer> {
  /** The build copies these pages of the manual. The table of codes is generated from the code. */
  private static final String FINDINGS = "finding-codes.md";

  private static final String GOALS = "experiments.md";

  /** The number of cells after the code in the table of codes. The table of examples has two. */
  private static final int CELLS_OF_CODE = 3;

  @Spec private @Nullable CommandSpec spec;

  @Parameters(paramLabel = "CODE", description = "Such as stale-read, or link-untested:app->db.")
  private String code = "";

  @Override
  public Integer call() throws IOException {
    String name = code.replaceFirst("[:,].*", "").strip();
    var screen = new Screen();
    List<AnomalyKind> kinds =
        AnomalyTable.named(name)
            .map(List::of)
            .orElseGet(() ->
                AnomalyTable.all().stream()
                    .filter(kind -> AnomalyTable.isCalled(kind.name(), name))
                    .toList());
    if (!name.isEmpty()) {
      kinds.forEach(kind -> addAnomaly(screen, kind));
      addFinding(screen, name);
    }
    var command = Objects.requireNonNull(spec).commandLine();
    if (screen.height() == 0) {
      throw new ParameterException(
          command,
          ("'%s' is no built-in anomaly or finding: copy it from the first line of a verdict, or"
                  + " from its line findings")
              .formatted(name));
    }
    command.getOut().println(screen.text().stripTrailing());
    return ExitCode.VALID;
  }

  private static void addAnomaly(Screen screen, AnomalyKind kind) {
    screen.line(kind.name() + " is an anomaly, which makes a run INVALID");
    screen.cause("meaning:     ", plain(kind.meaning()));
    screen.cause("causes:      ", plain(kind.causes()));
  }

  private void addFinding(Screen screen, String name) throws IOException {
    List<List<String>> rows = rows(FINDINGS, name);
    if (rows.isEmpty() || rows.getFirst().size() != CELLS_OF_CODE) {
      return;
    }
    List<List<String>> goals =
        name.equals(Gap.Cause.GOAL_MISSED.code())
            ? rows(GOALS, code.replaceFirst(".*/", "").replace(",", ""))
            : List.of();
    // A goal or an example has a more specific fix than the table of codes.
    List<String> specific = goals.isEmpty() ? rows.getLast() : goals.getFirst();
    screen.line(name + " is a finding, which makes a run INCONCLUSIVE");
    screen.cause("category:    ", rows.getFirst().get(0));
    screen.cause("meaning:     ", rows.getFirst().get(1));
    if (rows.size() > 1 || !goals.isEmpty()) {
      screen.cause(goals.isEmpty() ? "example:     " : "goal:        ", specific.getFirst());
    }
    screen.cause("fix:         ", specific.getLast());
  }

  /** Returns the other cells of each table row that begins with a code. */
  private static List<List<String>> rows(String page, String code) throws IOException {
    String start = "| `" + code + "` | ";
    try (InputStream in = ExplainCommand.class.getResourceAsStream(page)) {
      return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> line.startsWith(start))
          .map(row -> plain(row.substring(start.length(), row.length() - " |".length())))
          .map(cells -> List.of(cells.split(" \\| ", -1)))
          .toList();
    }
  }

  /** Removes the links and the backticks of Markdown. */
  private static String plain(String text) {
    return text.replaceAll("\\[([^]]+)]\\([^)]+\\)", "$1").replace("`", "");
  }
}
