package dev.ordeal.harness;

import static dev.ordeal.harness.generator.Generators.eachProcess;
import static dev.ordeal.harness.generator.Generators.forEach;
import static dev.ordeal.harness.generator.Generators.invoke;
import static dev.ordeal.harness.generator.Generators.mix;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.trials.Registers;
import dev.ordeal.history.Op;
import dev.ordeal.results.StoredRun;
import dev.ordeal.results.run.Outcome;
import dev.ordeal.results.run.internal.Wording;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests trials whose clients use operation names or value types that the checker does not expect.
 */
class TrialVocabularyTest {
  @TempDir private Path store;

  @Test
  void a_read_named_get_ends_the_trial_at_once_with_a_hint() {
    var run = trial(workloadWith("get", result -> result));
    assertThat(run.outcome()).isEqualTo(Outcome.INCONCLUSIVE);
    assertThat(run.history().clientOps().map(Op::f).filter("get"::equals))
        .as("it ends at the first")
        .hasSize(1);
    assertThatThrownBy(run::assertValid)
        .isInstanceOf(InconclusiveError.class)
        .hasMessageContaining("register knows read and write, but not get")
        .hasMessageContaining(".renaming(\"get\", \"read\")");
  }

  @Test
  void a_function_renamed_on_the_workload_is_also_checked_in_a_recheck() {
    var run = trial(workloadWith("get", result -> result).renaming("get", "read")).assertValid();
    var options = StoredRun.open(run.directory()).info().options();
    assertThat(Wording.among(options).renamed()).containsExactly(Map.entry("get", "read"));
  }

  @Test
  void a_function_is_ignored_only_if_the_workload_declares_it() {
    var counting = workloadWith("read", result -> result, "metrics");
    assertThat(trial(counting).text()).contains("not metrics", ".ignoring(\"metrics\")");
    var run = trial(counting.ignoring("metrics")).assertValid();
    assertThat(run.history().clientOps().map(Op::f)).contains("metrics");
  }

  @Test
  void a_client_that_parses_numbers_as_text_is_at_fault_and_not_its_system() {
    var run = trial(workloadWith("read", result -> result == null ? null : result.toString()));
    assertThat(run.outcome()).isEqualTo(Outcome.INCONCLUSIVE);
    assertThat(run.verdict().reason()).contains("parse the system's text response in the client");
  }

  private Run trial(Workload workload) {
    return Registers.trial(store).workload(workload).run();
  }

  /**
   * Returns a workload on an in-memory register.
   *
   * @param read the clients' name for the read operation
   * @param parse converts the register's value to the result of a read
   * @param others the names of further operations to invoke
   */
  private static Workload workloadWith(String read, UnaryOperator<Object> parse, String... others) {
    var register = new AtomicReference<Object>();
    Client client =
        op -> {
          if (op.f().equals("write")) {
            register.set(op.value());
            return op.ok();
          }
          return op.ok(parse.apply(register.get()));
        };
    var main = new ArrayList<Generator>(List.of(invoke(read).repeat()));
    main.add(forEach(i -> Op.invoke("write", i)));
    for (String other : others) {
      main.add(invoke(other).repeat());
    }
    return Registers.workload(
        node -> client,
        mix(main.toArray(Generator[]::new)).stagger(Duration.ofMillis(5)),
        eachProcess(invoke(read)));
  }
}
