package dev.ordeal.workloads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Checkers;
import dev.ordeal.checkers.transactions.Isolation;
import dev.ordeal.harness.InconclusiveError;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.cluster.simulated.SimulatedBackend;
import dev.ordeal.harness.internal.run.configure.NoFaults;
import dev.ordeal.history.Op;
import dev.ordeal.results.RunStore;
import dev.ordeal.workloads.MemoryTransactions.Defect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the bank, register and list-append workloads pass a correct transactional store and
 * report the right anomaly for each buggy one.
 */
@Tag("ci")
class TransactionsTest {
  private static final int SEEDS = Integer.getInteger("ordeal.workload.seeds", 1);
  private static final Map<String, Function<Client.Connector, Workload>> WORKLOADS =
      Map.of(
          "bank",
          Bank::transfers,
          "registers",
          Registers::atomic,
          "updates",
          connector -> Registers.updates(connector, Duration.ofMillis(2)),
          "appends",
          Appends::lists,
          "new registers",
          on -> Registers.of(on).strictlySerializable(),
          "new appends",
          on -> Appends.of(on).pace(400).keys(6, 5).strictlySerializable(),
          "registers in snapshots",
          on -> Registers.of(on).keys(3, 0).promising(Isolation.SNAPSHOT),
          "bank in snapshots",
          on -> Bank.of(on).promising(Isolation.SNAPSHOT));

  @TempDir private Path store;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "bank",
        "registers",
        "updates",
        "appends",
        "new registers",
        "new appends",
        "registers in snapshots",
        "bank in snapshots"
      })
  void correct_transactions_are_valid(String workload) {
    for (long seed = 0; seed < SEEDS; seed++) {
      run(workload, Defect.NONE, seed).assertValid();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "bank, COMMITS_BY_HALF, wrong-total",
    "bank, COMMITS_BY_HALF_UNSEEN, wrong-total",
    "bank, COMMITS_ONE_AFTER_THE_OTHER, read-skew",
    "bank, WRITES_WHAT_IT_READ_BEFORE, wrong-total",
    "bank, GOES_BELOW_ZERO, negative-balance",
    "bank, STAYS_IN_DOUBT, in-doubt-for-ever",
    "registers, COMMITS_BY_HALF, read-skew",
    "registers, WRITES_WHAT_IT_READ_BEFORE, lost-update",
    "registers, SHOWS_WHAT_IT_ABORTS, aborted-read",
    "updates, WRITES_WHAT_IT_READ_BEFORE, lost-update",
    "registers, STAYS_IN_DOUBT, in-doubt-for-ever",
    "appends, COMMITS_BY_HALF, fractured-commit",
    "appends, COMMITS_BY_HALF_UNSEEN, fractured-commit",
    "appends, COMMITS_ONE_AFTER_THE_OTHER, read-skew",
    "appends, WRITES_WHAT_IT_READ_BEFORE, lost-append",
    "appends, SHOWS_WHAT_IT_ABORTS, aborted-read",
    "appends, FORGETS, lost-append",
    "appends, REPEATS, duplicate-element",
    "appends, STAYS_IN_DOUBT, in-doubt-for-ever",
    "new registers, SHOWS_WHAT_IT_ABORTS, aborted-read",
    "new appends, FORGETS, lost-append",
    "registers in snapshots, WRITES_WHAT_IT_READ_BEFORE, lost-update",
    "bank in snapshots, COMMITS_BY_HALF, wrong-total"
  })
  void buggy_transactions_are_invalid(String workload, Defect defect, String anomaly) {
    for (long seed = 0; seed < SEEDS; seed++) {
      run(workload, defect, seed).assertAnomaly(anomaly);
    }
  }

  @Test
  void a_fractured_commit_also_matches_the_name_of_its_cycle_but_no_unrelated_one() {
    Run run = run("appends", Defect.COMMITS_BY_HALF_UNSEEN, 0);
    assertThat(names(run)).contains("fractured-commit").doesNotContain("read-skew");
    run.assertAnomaly("read-skew");
    assertThatThrownBy(() -> run.assertAnomaly("aborted-read"))
        .hasMessageContaining("expected the anomaly aborted-read");
  }

  @ParameterizedTest
  @ValueSource(strings = {"FORGETS", "REPEATS"})
  void wrong_balances_are_reported_although_the_total_is_right(Defect defect) {
    for (long seed = 0; seed < SEEDS; seed++) {
      assertThat(names(run("bank", defect, seed)))
          .as("seed %d", seed)
          .containsAnyOf("lost-transfer", "repeated-transfer", "wrong-balances", "nonlinearizable");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"bank", "registers", "appends"})
  void an_unresponsive_store_is_never_valid(String workload) {
    var run = run(workload, Defect.NEVER_RESPONDS, 1);
    assertThatThrownBy(run::assertValid).isInstanceOf(InconclusiveError.class);
  }

  @ParameterizedTest
  @CsvSource({
    "bank, bank, open transfer read doubts",
    "registers, multi-register, txn read write doubts",
    "appends, list-append, txn doubts",
    "new registers, multi-register, txn read write",
    "new appends, list-append, txn"
  })
  void the_vocabulary_and_the_checker_are_the_documented_ones(
      String workload, String checker, String fs) {
    var run = run(workload, Defect.NONE, 1);
    assertThat(fs(run)).containsExactlyInAnyOrder(fs.split(" "));
    assertThat(workload(workload).checkerName()).isEqualTo(checker);
    assertThat(Checkers.names()).contains(checker);
  }

  @Test
  void in_the_end_every_client_reads() {
    var run = run("bank", Defect.NONE, 1).assertValid();
    int heal = run.history().last(Op.Type.INFO, "heal").orElseThrow().index();
    var served = new HashSet<Integer>();
    run.history()
        .oks("read")
        .filter(op -> op.index() > heal)
        .forEach(op -> served.add(op.process()));
    assertThat(served).hasSize(10);
  }

  @Test
  void keys_that_come_and_go_are_all_read_in_the_end() {
    var run = run("new appends", Defect.NONE, 1).assertValid();
    int heal = run.history().last(Op.Type.INFO, "heal").orElseThrow().index();
    var appended = new HashSet<Object>();
    var read = new HashSet<Object>();
    run.history()
        .oks("txn")
        .forEach(op ->
            steps(op)
                .filter(step -> step.get(0).equals(op.index() > heal ? "r" : "append"))
                .forEach(step -> (op.index() > heal ? read : appended).add(step.get(1))));
    assertThat(appended).hasSizeBetween(20, 30);
    assertThat(read).containsAll(appended);
  }

  @Test
  void invalid_settings_are_rejected() {
    Appends appends = Appends.of(node -> op -> op);
    assertThatThrownBy(() -> appends.pace(0)).hasMessageContaining("opsPerSecond must be positive");
    assertThatThrownBy(() -> appends.keys(0, 5)).hasMessageContaining("atOnce must be at least 1");
    assertThatThrownBy(() -> appends.keys(5, -1))
        .hasMessageContaining("newPerSecond must be finite and not negative");
  }

  private static Stream<List<?>> steps(Op op) {
    return ((List<?>) Objects.requireNonNull(op.value())).stream().map(step -> (List<?>) step);
  }

  private Run run(String workload, Defect defect, long seed) {
    return Trial.named(workload)
        .faults(NoFaults.PLAN)
        .on(SimulatedBackend.of(1, name -> new MemoryTransactions(defect)))
        .workload(workload(workload))
        .time(Duration.ofSeconds(4))
        .recovery(Duration.ofSeconds(8))
        .seed(seed)
        .store(RunStore.at(store).withoutReports())
        .quiet()
        .run();
  }

  private static Workload workload(String name) {
    return Objects.requireNonNull(WORKLOADS.get(name))
        .apply(TransactionClient.connector(Duration.ofMillis(300)));
  }

  private static Set<String> names(Run run) {
    var names = new HashSet<String>();
    run.verdict().anomalies().stream().map(Anomaly::name).forEach(names::add);
    return names;
  }

  private static Set<String> fs(Run run) {
    var fs = new HashSet<String>();
    run.history().clientOps().forEach(op -> fs.add(op.f()));
    return fs;
  }
}
