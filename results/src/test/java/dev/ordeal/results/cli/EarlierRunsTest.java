package dev.ordeal.results.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that runs stored by earlier releases in older formats can still be listed, shown, rechecked
 * and reported.
 */
@Tag("ci")
class EarlierRunsTest {
  private static final Path STORED = Path.of("src/test/resources/stored/format-1");
  private static final String CORRECT = "register/2026-12-19T20.10.54.310Z";
  private static final String BROKEN = "register/2026-12-19T20.10.55.600Z";

  /** A run with a fault plan, stored by commit 44d2ffe2. */
  private static final String COUNTER = "BroadcastCounterTrial.simulated/2026-12-25T19.46.54.371Z";

  @TempDir private Path store;
  private final StringWriter out = new StringWriter();
  private final Terminal terminal = new Terminal(out, out);

  @BeforeEach
  void copyFormat1() throws IOException {
    copy(STORED);
  }

  private void copy(Path runs) throws IOException {
    try (var files = Files.walk(runs)) {
      files
          .filter(Files::isRegularFile)
          .forEach(file -> {
            Path to = store.resolve(runs.relativize(file).toString());
            try {
              Files.createDirectories(to.getParent());
              Files.copy(file, to);
            } catch (IOException e) {
              throw new UncheckedIOException(e);
            }
          });
    }
  }

  @Test
  void they_are_listed_with_their_outcomes() {
    assertThat(ordeal("list")).isZero();
    assertThat(out.toString().lines().skip(1).map(line -> line.replaceAll(" +", " ")))
        .containsExactlyInAnyOrder(
            COUNTER.replace('/', ' ') + " 7424816911 invalid 907 2",
            "register 2026-12-19T20.10.54.310Z 7 valid 103 6",
            "register 2026-12-19T20.10.55.600Z 7 invalid 64 0");
  }

  @Test
  void they_are_shown_with_what_was_found() {
    assertThat(ordeal("show", CORRECT)).isZero();
    assertThat(out.toString())
        .startsWith("register is VALID: 103 operations")
        .contains("cut: 3 applied, 3 confirmed, ", " of 37 operations interrupted");
    assertThat(ordeal("show", BROKEN)).isEqualTo(1);
    assertThat(out.toString()).startsWith("register is INVALID: stale-read in 64 operations");
  }

  @Test
  void they_are_rechecked_with_the_same_outcome() {
    assertThat(ordeal("recheck", CORRECT)).as("%s", out).isZero();
    assertThat(out.toString()).contains("the stored outcome is the same: valid");
    assertThat(ordeal("recheck", BROKEN, "--write")).isEqualTo(1);
    assertThat(out.toString()).contains("the stored outcome is the same: invalid");
    assertThat(ordeal("show", BROKEN)).isEqualTo(1);
  }

  @Test
  void a_run_with_a_plan_is_shown_rechecked_and_reported() throws IOException {
    assertThat(ordeal("show", COUNTER)).isEqualTo(1);
    assertThat(out.toString()).contains("3 x lost-increment", "2 applied, 2 confirmed");
    assertThat(ordeal("recheck", COUNTER)).isEqualTo(1);
    assertThat(out.toString()).contains("the stored outcome is the same: invalid");
    ordeal("report", COUNTER);
    assertThat(Files.readString(store.resolve(COUNTER).resolve("report.html")))
        .contains("lost-increment", "\"bit\":true");
  }

  @ParameterizedTest
  @CsvSource({
    "5, hung, 0, Silenced connections were still waiting",
    "5, bypassed, 2, app sometimes bypasses",
    "5, lossy, 1, lost-effect",
    "5, register, 1, stale-read",
    "9, everything, 1, lost-effect",
    "17, forgetful, 1, lost-write"
  })
  void a_run_keeps_its_outcome_and_its_link_notes(int format, String trial, int code, String text)
      throws IOException {
    Path runs = STORED.resolveSibling("format-" + format);
    copy(runs);
    String run = trial + "/" + runs.resolve(trial).toFile().list()[0];
    assertThat(ordeal("show", run)).isEqualTo(code);
    assertThat(out.toString()).contains(text);
    // The second recheck reads what the first one wrote.
    for (int times = 0; times < 2; times++) {
      assertThat(ordeal("recheck", run, "--write")).as("%s", out).isEqualTo(code);
      assertThat(store.resolve(run).resolve("verdict.json"))
          .content()
          .contains("\"version\": 25,", "obligations", text)
          .doesNotContain("\"other\"");
    }
    assertThat(store.resolve(run).resolve("report.html")).content().contains(text);
  }

  /** Commit 48983d34 stored this run, and its {@code recheck --write} the damaged verdict. */
  @Test
  void a_run_that_ended_at_a_check_is_not_interrupted_and_is_repaired() throws IOException {
    copy(STORED.resolveSibling("format-9"));
    Path run = store.resolve("everything").toFile().listFiles()[0].toPath();
    assertThat(ordeal("recheck", run.toString())).isEqualTo(1);
    assertThat(out.toString()).doesNotContain("DIFFER", "not rechecked");

    Files.copy(
        STORED.resolveSibling("format-9-damaged-verdict.json"),
        run.resolve("verdict.json"),
        StandardCopyOption.REPLACE_EXISTING);
    assertThat(ordeal("recheck", run.toString(), "--write")).isEqualTo(1);
    assertThat(out.toString()).contains("lost-effect", "it was inconclusive, now it is invalid");

    Files.delete(run.resolve("facts.json"));
    assertThat(ordeal("recheck", run.toString())).isEqualTo(1);
  }

  /** Commit 64da2b38 stored both runs. Its control does not suffice to excuse a row any more. */
  @ParameterizedTest
  @CsvSource({"unexplained, 1, 1, unexplained-effect", "background, 0, 2, foreign-rows"})
  void a_run_of_format_14_is_rechecked_with_its_control_session(
      String trial, int stored, int rechecked, String text) throws IOException {
    copy(STORED.resolveSibling("format-14"));
    Path run = store.resolve(trial).toFile().listFiles()[0].toPath();

    assertThat(ordeal("list")).isZero();
    assertThat(out.toString()).contains(run.getFileName().toString());
    assertThat(ordeal("show", run.toString())).isEqualTo(stored);
    assertThat(ordeal("recheck", run.toString(), "--write")).as("%s", out).isEqualTo(rechecked);
    assertThat(run.resolve("report.html")).content().contains(text, "custom: mark");
  }

  /** Commit e3b806bb stored this list of experiments. */
  @Test
  void each_experiment_of_format_25_keeps_its_result() throws IOException {
    copy(STORED.resolveSibling("format-25"));
    Path run = store.resolve("store").toFile().listFiles()[0].toPath();

    assertThat(ordeal("list")).isZero();
    assertThat(out.toString()).contains(run.getFileName().toString());
    for (String command : List.of("show", "recheck")) {
      assertThat(ordeal(command, run.toString())).isEqualTo(1);
      assertThat(out.toString())
          .contains("cluster: split into halves", "stale-read")
          .doesNotContain("DIFFER");
    }
    ordeal("report", run.toString());
    assertThat(run.resolve("report.html"))
        .content()
        .contains("cluster: split into halves", "stale-read");
  }

  @Test
  void a_missing_version_is_the_first_and_an_unreleased_one_is_rejected() throws IOException {
    Path file = store.resolve(CORRECT).resolve("run.json");
    String stored = Files.readString(file);
    assertThat(stored).contains("\"version\": 1,");

    Files.writeString(file, stored.replace("\"version\": 1,", ""));
    assertThat(ordeal("show", CORRECT)).isZero();

    Files.writeString(file, stored.replace("\"version\": 1,", "\"version\": 26,"));
    assertThat(ordeal("show", CORRECT)).isGreaterThan(1);
    assertThat(out.toString()).contains("its version is 26", "25]: use a newer Ordeal");

    Files.writeString(file, stored.replace("\"version\": 1,", "\"version\": 12,"));
    assertThat(ordeal("show", CORRECT)).isGreaterThan(1);
    assertThat(out.toString()).contains("its version is 12", "[1, 5, 9, 14, 17, 25]");
  }

  private int ordeal(String command, String... args) {
    var all = new ArrayList<>(List.of(command, "--store", store.toString()));
    all.addAll(List.of(args));
    return terminal.ordeal(all);
  }
}
