package dev.ordeal.results.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.trials.Registers;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the recheck of a custom checker that has the name of a built-in one. */
class CheckerNameTest {
  private static final String BUILT_IN = "linearizable-register";

  @TempDir private Path store;
  private final StringWriter output = new StringWriter();

  @Test
  void the_built_in_checker_does_not_overrule_it() {
    Path run = run(history -> Verdict.of(List.of(Anomaly.of("odd", "it is odd", history.get(0)))));

    assertThat(recheck(run, "--write")).isEqualTo(3);
    assertThat(output.toString()).contains("its own checker").doesNotContain("is VALID");
    assertThat(run.resolve("verdict.1.json")).doesNotExist();
    assertThat(recheck(run, "--checker", BUILT_IN)).isZero();
  }

  @Test
  void the_built_in_checker_may_agree_with_it() {
    assertThat(recheck(run(Registers.workload().checker()::check))).isZero();
  }

  private Path run(Checker own) {
    Workload usual = Registers.judgedBy(own);
    var named =
        new Workload(
            "own", usual.connector(), usual.generator(), usual.finalGenerator(), BUILT_IN, own);
    return Registers.trial(store).workload(named).run().directory();
  }

  private int recheck(Path run, String... options) {
    var words = Stream.concat(Stream.of("recheck", run.toString()), Stream.of(options));
    var writer = new PrintWriter(output);
    return Main.run(writer, writer, words.toArray(String[]::new));
  }
}
