package dev.ordeal.nemesis.explore;

import static java.time.Duration.ofHours;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.ViolationError;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.RpcClient;
import dev.ordeal.harness.client.Wording;
import dev.ordeal.harness.cluster.simulated.SimulatedBackend;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.results.RunStore;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
class ShrinkingTest {
  @TempDir private Path folder;

  private Trial trial(boolean isBuggy) {
    return Tally.trial(isBuggy, folder.resolve("runs"));
  }

  private static Counterexample explore(Trial trial, Duration shrinking) {
    return Exploration.of(trial)
        .threads(1)
        .atMostRuns(200)
        .shrinkWithin(shrinking)
        .run(ofHours(1))
        .assertFailure();
  }

  @Test
  void the_regression_test_compiles_and_fails_until_the_bug_is_fixed() throws Exception {
    Counterexample found = explore(trial(true), ofHours(1));
    assertThat(found.plan().steps()).hasSize(1);
    assertThat(RunStore.at(folder.resolve("runs")).runs())
        .containsExactly(found.original().directory(), found.shrunk().directory());
    assertThat(found.original().directory().resolve("shrunk.txt")).content().contains("timeline [");

    try (var loader = compile(found.regressionTest())) {
      @SuppressWarnings("unchecked") // The source implements this interface.
      var test = (Consumer<Trial>) loader.loadClass("Pasted").getConstructor().newInstance();
      assertThatThrownBy(() -> test.accept(trial(true)))
          .isInstanceOf(ViolationError.class)
          .hasMessageContaining("duplicate-id");
      test.accept(trial(false));
    }
  }

  private URLClassLoader compile(String statement) throws IOException {
    String source =
        """
        import dev.ordeal.harness.Trial;
        import dev.ordeal.nemesis.Plan;
        import java.time.Duration;
        public class Pasted implements java.util.function.Consumer<Trial> {
          public void accept(Trial trial) {
        %s
          }
        }
        """;
    Path file = Files.writeString(folder.resolve("Pasted.java"), source.formatted(statement));
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", file.toString()))
        .isZero();
    return new URLClassLoader(new URL[] {folder.toUri().toURL()}, getClass().getClassLoader());
  }

  @Test
  void a_run_of_a_named_plan_is_reduced_to_the_faults_that_matter() {
    Run run = trial(true).faults(Plan.everything()).run();
    Counterexample found = Counterexample.shrink(run, ofHours(1));
    assertThat(found.plan().steps()).hasSizeBetween(1, 2);
    assertThat(found.shrunk().assertAnomaly("duplicate-id").history().size())
        .isLessThan(run.history().size() / 5);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "at 200 ms: kill all, for 1 s"})
  void the_shrunk_run_has_the_operations_that_a_checker_needs_to_decide(String preventsAudit) {
    var wording =
        new Wording() {
          @Override
          public Map<String, @Nullable Object> request(Op op) {
            return Map.of("type", "generate");
          }
        };
    var audits = Generators.sleep(Duration.ofMillis(500)).then(Generators.invoke("audit"));
    Checker checker =
        history ->
            Verdict.compose(
                Map.of(
                    "unpaused",
                    history.stream().anyMatch(op -> op.f().equals("pause"))
                        ? Verdict.of(
                            List.of(Anomaly.of("paused", "a node was paused", history.get(0))))
                        : Verdict.valid(),
                    "audited",
                    history.oks("audit").count() > 0
                        ? Verdict.valid()
                        : Verdict.unknown("no audit")));
    var generate = Generators.invoke("generate");
    var workload =
        new Workload(
            "ids",
            RpcClient.connector(Duration.ofSeconds(1), wording),
            Generators.any(generate.repeat().rate(100), audits),
            generate,
            "own",
            checker);
    var plan = Plan.parse("timeline [ at 50 ms: pause n1, for 10 ms " + preventsAudit + " ]");
    Run run = trial(false).workload(workload).time(Duration.ofSeconds(1)).faults(plan).run();
    assertThat(run.history().oks("audit")).hasSize(preventsAudit.isEmpty() ? 1 : 0);

    Run shrunk = Counterexample.shrink(run, ofHours(1)).shrunk();

    assertThat(shrunk.history().size()).isLessThan(run.history().size());
    assertThat(shrunk.history().oks("audit")).hasSize(1);
  }

  @Test
  void the_timeline_of_a_run_repeats_what_its_clients_saw() {
    Trial trial = trial(false).on(Tally.backend(5, false));
    String plan =
        "partition bridge, every 1 s; and slow one-way 30 ms, every 700 ms; and pause minority,"
            + " every 900 ms";
    Run run = trial.faults(Plan.parse(plan)).run();
    Run again = trial.faults(Plan.parse(Injections.of(run).text())).run();
    assertThat(
            again.history().stream()
                .filter(op -> !op.isNemesis())
                .map(op -> op.time() + " " + op.value()))
        .containsExactlyElementsOf(
            run.history().stream()
                .filter(op -> !op.isNemesis())
                .map(op -> op.time() + " " + op.value())
                .toList());
  }

  @Test
  void a_failure_that_does_not_recur_is_still_reported_and_stored() {
    // The invariant is false only in the second run.
    var clusters = new AtomicInteger();
    var backend =
        SimulatedBackend.of(1, name -> new Tally(false))
            .invariant("is lucky", Tally.class, nodes -> clusters.get() != 2);
    Counterexample found =
        explore(
            trial(false).on(backend).setup(nodes -> clusters.incrementAndGet()),
            Duration.ofSeconds(1));
    assertThat(found.original().assertAnomaly("failed-assertion").directory()).isDirectory();
    assertThat(found.text()).contains("not shrunk");
  }

  @Test
  void a_node_that_never_returns_stops_the_shrinking_but_not_the_report() {
    Run run = trial(true).faults(Plan.everything()).run();
    var release = new Semaphore(0);
    var backend =
        SimulatedBackend.of(
            3,
            name -> {
              release.acquireUninterruptibly();
              throw new IllegalStateException("the test has ended");
            });
    Trial hanging = run.trial().on(backend).stepTimeout(Duration.ofMillis(300));
    var runner = new Runner(new Variants(hanging, List.of()), any -> same -> same, false);
    try {
      Counterexample found =
          new Shrinker(runner, new Budget(ofHours(1), System::nanoTime))
              .shrink(Scenario.of(hanging, List.of(), Injections.of(run)), run);
      assertThat(found.shrunk()).isSameAs(run);
      assertThat(found.text())
          .contains(
              "duplicate-id", "none of 1 smaller runs", "shrinking stopped early", "is stuck in");
    } finally {
      release.release(Integer.MAX_VALUE);
    }
  }

  @Test
  void only_an_invalid_run_can_be_shrunk() {
    Run run = trial(false).faults(Plan.calm()).run();
    assertThatThrownBy(() -> Counterexample.shrink(run)).hasMessageContaining("this one is valid");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "elected in term 12 by n1 n2 | ^elected in term .*? by .*?",
        "Tue Dec  9 8:54:02 AM UTC 2026 up | ^.*? up",
        "12:M 29 Dec 2026 09:00:02.123 * Ready | ^.*? \\* Ready",
        "12:00:01 [main] up (a+b)    | ^.*? \\[main\\] up \\(a\\+b\\)"
      })
  void a_log_template_matches_its_line_with_any_numbers(String line, String template) {
    assertThat(LogTemplate.of(line)).isEqualTo(template);
    assertThat(line.replace('2', '7')).containsPattern(template);
  }
}
