package dev.ordeal.results.cli;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.anomalies.internal.AnomalyKind;
import dev.ordeal.checkers.anomalies.internal.AnomalyTable;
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
    description = "Explains an anomaly or a finding that a verdict names, with its usual fix.",
    mixinStandardHelpOptions = true)
final class ExplainCommand implements Callable<Integer> {
  /** The build copies this page of the manual. The table of codes is generated from the code. */
  private static final String FINDINGS = "finding-codes.md";

  /** The number of cells after the code in the table of codes. */
  private static final int CELLS_OF_CODE = 3;

  /** The number of cells after the name in the table of goals. */
  private static final int CELLS_OF_GOAL = 2;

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
    screen.cause("fix:         ", plain(AnomalyTable.fix(kind)));
    AnomalyTable.sharedFixes(kind).forEach(one -> screen.cause("how:         ", plain(one)));
  }

  private void addFinding(Screen screen, String name) throws IOException {
    List<String> finding = row(name, CELLS_OF_CODE);
    if (finding.isEmpty()) {
      return;
    }
    screen.line(name + " is a finding, which makes a run INCONCLUSIVE");
    screen.cause("category:    ", finding.get(0));
    screen.cause("meaning:     ", finding.get(1));
    List<String> goal =
        name.equals(Gap.Cause.GOAL_MISSED.code())
            ? row(code.replaceFirst(".*/", "").replace(",", "").strip(), CELLS_OF_GOAL)
            : List.of();
    if (!goal.isEmpty()) {
      screen.cause("goal:        ", goal.getFirst());
    }
    screen.cause("fix:         ", (goal.isEmpty() ? finding : goal).getLast());
  }

  /** Returns the cells after a name, in the row that has so many of them; empty if none has. */
  private static List<String> row(String name, int size) throws IOException {
    String start = "| `" + name + "` | ";
    try (InputStream in = ExplainCommand.class.getResourceAsStream(FINDINGS)) {
      return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> line.startsWith(start))
          .map(row -> plain(row.substring(start.length(), row.length() - " |".length())))
          .map(cells -> List.of(cells.split(" \\| ", -1)))
          .filter(cells -> cells.size() == size)
          .findFirst()
          .orElse(List.of());
    }
  }

  /** Removes the links and the backticks of Markdown. */
  private static String plain(String text) {
    return text.replaceAll("\\[([^]]+)]\\([^)]+\\)", "$1").replace("`", "");
  }
}
