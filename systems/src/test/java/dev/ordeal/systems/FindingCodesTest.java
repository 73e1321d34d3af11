package dev.ordeal.systems;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Gap.Cause;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Tests that the manual lists the findings that the code has. */
class FindingCodesTest {
  private static final Path ROOT = Path.of("").toAbsolutePath().getParent();
  private static final String HEADER = "| code | category | meaning | fix |\n|---|---|---|---|\n";

  /** Matches a constant of {@code Gap.Cause} with its comment, unless it is deprecated. */
  private static final Pattern CAUSE =
      Pattern.compile("/\\*\\*((?:[^*@]|\\*(?!/))++)\\*/\\s+([A-Z_]+)\\(");

  @Test
  void the_troubleshooting_page_has_the_table_of_codes() throws IOException {
    String source =
        Files.readString(ROOT.resolve("checkers/src/main/java/dev/ordeal/checkers/Gap.java"));
    var rows =
        CAUSE
            .matcher(source)
            .results()
            .map(one -> row(Cause.valueOf(one.group(2)), one.group(1)))
            .sorted()
            .toList();
    assertThat(rows).hasSize(Cause.values().length - 1);
    Path page = ROOT.resolve("docs/running/troubleshooting.md");
    String text = Files.readString(page);
    int from = text.indexOf(HEADER) + HEADER.length();
    String expected =
        text.substring(0, from)
            + String.join("\n", rows)
            + text.substring(text.indexOf("\n\n", from));
    if ("write".equals(System.getProperty("ordeal.golden"))) {
      Files.writeString(page, expected);
    }
    assertThat(Files.readString(page)).as("run with -Dordeal.golden=write").isEqualTo(expected);
  }

  private static String row(Cause cause, String comment) {
    return "| `%s` | %s | %s | %s |"
        .formatted(
            cause.code(),
            new Gap(cause, "").category().name().toLowerCase(Locale.ROOT).replace('_', ' '),
            comment.replaceAll("[\\s*]+", " ").strip(),
            cause.hint().isEmpty() ? "see the message" : cause.hint());
  }

  @Test
  void the_page_of_verdict_rules_has_at_most_a_thousand_words() throws IOException {
    assertThat(Files.readString(ROOT.resolve("docs/running/verdicts.md")).split("\\s+").length)
        .isLessThanOrEqualTo(1000);
  }
}
