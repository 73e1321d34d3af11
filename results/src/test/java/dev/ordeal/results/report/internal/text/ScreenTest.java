package dev.ordeal.results.report.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.results.internal.environment.ShellSyntax;
import dev.ordeal.results.report.internal.Shell;
import org.junit.jupiter.api.Test;

/**
 * Tests that commands in console output are wrapped and quoted so that they can be pasted into a
 * shell.
 */
class ScreenTest {
  private static final String PLAN = "'pause n1, once for 1 s after 2 s; kill one, every 3 s; %s'";

  @Test
  void a_long_command_goes_on_after_a_backslash_but_never_within_quotes() {
    String plan = PLAN.formatted("cut the leader off, then heal it, and so on; ".repeat(4));
    String command = "mvn test '-Dtest=Outer$Inner#test' -Dordeal.seed=7 -Dordeal.plan=" + plan;
    String text = new Screen().command("again:  ", command, ShellSyntax.POSIX).text();
    assertThat(text)
        .isEqualTo(
            "  again:  mvn test '-Dtest=Outer$Inner#test' -Dordeal.seed=7 \\\n"
                + "          -Dordeal.plan="
                + plan
                + "\n");
  }

  @Test
  void a_long_command_stays_on_one_line_on_windows() {
    String command = "mvn test" + " \"-Da.b=c\"".repeat(30);
    assertThat(new Screen().command("again:  ", command, ShellSyntax.WINDOWS).text())
        .isEqualTo("  again:  " + command + "\n");
  }

  @Test
  void a_word_is_quoted_if_a_shell_would_read_it_otherwise() {
    assertThat(ShellSyntax.POSIX.quote("-Dtest=Outer#test")).isEqualTo("-Dtest=Outer#test");
    assertThat(ShellSyntax.POSIX.quote("Outer$Inner")).isEqualTo("'Outer$Inner'");
    assertThat(ShellSyntax.POSIX.quote("it's")).isEqualTo("'it'\\''s'");
    assertThat(ShellSyntax.POSIX.quote("")).isEqualTo("''");
    assertThat(Shell.words("a 'b c'\\''d e' \"f g\"  h\\ i"))
        .containsExactly("a", "'b c'\\''d e'", "\"f g\"", "h\\ i");
  }
}
