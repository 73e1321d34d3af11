package dev.ordeal.results.cli;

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
    description = "Explains an anomaly or a finding that a verdict names, and how to fix it.",
    mixinStandardHelpOptions = true)
final class ExplainCommand implements Callable<Integer> {
  /** The build copies this page of the manual, whose table is generated from the code. */
  private static final String FINDINGS = "finding-codes.md";

  /** The labels of the cells after the code, in its table of codes and in that of examples. */
  private static final List<String> OF_CODE =
      List.of("category:    ", "meaning:     ", "fix:         ");

  private static final List<String> OF_EXAMPLE = List.of("example:     ", "what to do:  ");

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
          "'%s' is no built-in anomaly or finding: copy it from the first line of a verdict, or from its line findings"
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

  private static void addFinding(Screen screen, String name) throws IOException {
    String start = "| `" + name + "` | ";
    try (InputStream page = ExplainCommand.class.getResourceAsStream(FINDINGS)) {
      String text = new String(Objects.requireNonNull(page).readAllBytes(), StandardCharsets.UTF_8);
      for (String row : text.lines().filter(line -> line.startsWith(start)).toList()) {
        String[] cells = row.substring(start.length(), row.length() - 2).split(" \\| ", -1);
        List<String> labels = cells.length == OF_CODE.size() ? OF_CODE : OF_EXAMPLE;
        if (labels.equals(OF_CODE)) {
          screen.line(name + " is a finding, which makes a run INCONCLUSIVE");
        }
        for (int i = 0; i < cells.length; i++) {
          screen.cause(labels.get(i), plain(cells[i]));
        }
      }
    }
  }

  /** Removes the links and the backticks of Markdown. */
  private static String plain(String text) {
    return text.replaceAll("\\[([^]]+)]\\([^)]+\\)", "$1").replace("`", "");
  }
}
