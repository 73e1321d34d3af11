package dev.ordeal.nemesis.explore;

import static dev.ordeal.nemesis.explore.FaultClass.CRASH;
import static dev.ordeal.nemesis.explore.FaultClass.MEMBERSHIP;
import static dev.ordeal.nemesis.explore.FaultClass.PARTITION;
import static dev.ordeal.nemesis.explore.FaultClass.PAUSE;
import static dev.ordeal.nemesis.explore.FaultClass.POWER_LOSS;
import static java.time.Duration.ofHours;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.audit.CheckerAudit;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.harness.HarnessFailure;
import dev.ordeal.harness.InconclusiveError;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.ViolationError;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.RpcClient;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.simulated.SimulatedBackend;
import dev.ordeal.harness.cluster.simulated.SimulatedHost;
import dev.ordeal.harness.cluster.simulated.SimulatedNode;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.results.RunStore;
import dev.ordeal.results.run.Outcome;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the search. Its runs are limited by their number, so the machine's speed has no effect. */
@Tag("ci")
class ExplorationTest {
  static final Duration UNLIMITED = ofHours(1);

  @TempDir private Path runs;

  static Exploration exploration(Trial trial, int count) {
    return Exploration.of(trial).threads(1).atMostRuns(count).shrinkWithin(Duration.ZERO);
  }

  private Trial checkedBy(Checker checker) {
    return checkedBy(CheckerAudit.NONE, checker);
  }

  private Trial checkedBy(String name, Checker checker) {
    var generate = Generators.invoke("generate");
    var client = RpcClient.connector(Duration.ofSeconds(1));
    return Tally.trial(false, runs)
        .workload(
            new Workload(
                "ids",
                client,
                generate.repeat().rate(100),
                Generators.eachProcess(generate),
                name,
                checker));
  }

  /** Returns the histories of an exploration of the correct system. */
  private List<History> histories(FaultModel model, int count) {
    var histories = new ArrayList<History>();
    Checker recording =
        history -> {
          histories.add(history);
          return Verdict.valid();
        };
    exploration(checkedBy(recording), count).tolerating(model).run(UNLIMITED).assertValid();
    return histories;
  }

  private static <T> T with(String property, String value, Supplier<T> action) {
    System.setProperty(property, value);
    try {
      return action.get();
    } finally {
      System.clearProperty(property);
    }
  }

  @Test
  void a_correct_system_is_valid_and_nothing_is_stored() {
    var result = Exploration.of(Tally.trial(false, runs)).threads(3).atMostRuns(100).run(UNLIMITED);
    assertThat(result.assertCovered().runs()).isEqualTo(101);
    assertThat(result.text())
        .contains("sometimes held: restarts with data", "messages gossip", "power loss");
    assertThat(runs).isEmptyDirectory();
  }

  @Test
  void a_narrow_window_is_found_and_only_that_run_is_stored() {
    var result = exploration(Tally.trial(true, runs), 200).run(UNLIMITED);
    assertThatThrownBy(result::assertValid)
        .isInstanceOf(ViolationError.class)
        .hasMessageContaining("duplicate-id");
    assertThat(RunStore.at(runs).runs())
        .containsExactly(result.assertFailure().original().directory());
  }

  @Test
  void the_reproduce_line_repeats_the_failure_instead_of_a_search() {
    var exploration =
        exploration(Tally.trial(true, runs), 200)
            .vary("nodes", List.of(1, 2), (trial, nodes) -> trial.on(Tally.backend(nodes, true)));
    var found = exploration.run(UNLIMITED).assertFailure();
    String scenario = found.text().replaceFirst("(?s).*-Dordeal.scenario='([^']*)'.*", "$1");
    var again = with(Scenario.PROPERTY, scenario, () -> exploration.run(UNLIMITED));
    assertThat(again.runs()).isZero();
    assertThat(again.assertFailure().original().history())
        .containsExactlyElementsOf(found.original().history());
    assertThatThrownBy(() -> with(Scenario.PROPERTY, "seed 1", () -> exploration.run(UNLIMITED)))
        .hasMessageContaining("copy it from the 'reproduce:' line");
  }

  @Test
  void faults_stay_inside_the_model() {
    var model = FaultModel.of(PARTITION).atMost(1, CRASH, POWER_LOSS).exempting("n3");
    var kinds = new HashSet<String>();
    var everCrashed = new HashSet<Object>();
    for (History history : histories(model, 150)) {
      var crashed = new HashSet<Object>();
      for (Op op : history) {
        if (op.isNemesis()
            && op.type() == Op.Type.INFO
            && op.value() instanceof Map<?, ?> done
            && done.containsKey("probe")
            && !op.f().startsWith("heal")) {
          kinds.add(op.f());
          crashed.addAll(done.get("nodes") instanceof Collection<?> nodes ? nodes : List.of());
          assertThat(done.values().stream().filter(Map.class::isInstance).toList().toString())
              .doesNotContain("n3");
        }
      }
      assertThat(crashed).hasSizeLessThanOrEqualTo(1);
      everCrashed.addAll(crashed);
    }
    assertThat(kinds).containsExactlyInAnyOrder("partition", "kill", "power-loss", "torn-write");
    assertThat(everCrashed).isEqualTo(Set.of("n1", "n2"));
  }

  @Test
  void two_paused_rivals_resume_just_after_the_other_node_has_restarted() {
    assertThat(histories(FaultModel.of(CRASH, PAUSE), 40)).anyMatch(ExplorationTest::hasRace);
  }

  private static boolean hasRace(History history) {
    var faults = FaultTimeline.inferred(history).faults();
    return faults.stream()
        .filter(pause -> pause.kind().equals("pause") && pause.targets().nodes().size() == 2)
        .anyMatch(pause -> faults.stream().anyMatch(kill -> endsJustBefore(kill, pause)));
  }

  private static boolean endsJustBefore(AppliedFault kill, AppliedFault pause) {
    long gap = pause.healed().time() - kill.healed().time();
    return kill.isCrash()
        && Collections.disjoint(kill.targets().nodes(), pause.targets().nodes())
        && gap > 0
        && gap < Duration.ofMillis(5).toNanos();
  }

  @Test
  void a_seed_repeats_a_search_and_shards_differ() {
    Supplier<List<List<Op>>> search =
        () ->
            histories(FaultModel.standard(), 8).stream().map(one -> one.stream().toList()).toList();
    var first = search.get();
    assertThat(search.get()).isEqualTo(first);
    assertThat(with("ordeal.shard", "2/2", search)).doesNotContainAnyElementsOf(first);
  }

  @Test
  void events_that_never_happened_are_reported_as_not_covered() {
    var trial = Tally.trial(false, runs).on(Tally.backend(3, false).sometimes("compacts"));
    var result = exploration(trial, 20).tolerating(FaultModel.of(CRASH, MEMBERSHIP)).run(UNLIMITED);
    assertThat(result.assertValid().text()).contains("left out: membership, because");
    assertThatThrownBy(result::assertCovered)
        .isInstanceOf(InconclusiveError.class)
        .hasMessageStartingWith("not covered: sometimes \"compacts\": it never held");
  }

  @Test
  void a_search_that_decides_nothing_is_inconclusive_even_if_the_test_forgets_to_assert() {
    var checks = new ArrayList<Runnable>();
    var observer =
        new Trial.Observer() {
          @Override
          public void explored(Runnable check) {
            checks.add(check);
          }
        };
    exploration(checkedBy(history -> Verdict.unknown("too hard")).observed(observer), 5)
        .run(UNLIMITED);
    assertThatThrownBy(checks.get(0)::run)
        .isInstanceOf(InconclusiveError.class)
        .hasMessageContainingAll("too hard", "reproduce:");
  }

  @Test
  void a_run_in_which_the_checker_could_not_fail_does_not_count() {
    var result = exploration(checkedBy("blind", _ -> Verdict.valid()), 3).run(UNLIMITED);
    assertThat(result.outcome()).isEqualTo(Outcome.INCONCLUSIVE);
    assertThat(result.text()).contains("no run was valid under faults", "checker-unconfirmed");
  }

  @Test
  void one_run_with_a_bypassed_link_makes_the_search_inconclusive() {
    var checks = new AtomicInteger();
    Checker bypassedOnce =
        history ->
            checks.incrementAndGet() == 5
                ? Verdict.unknown(Gap.Cause.LINK_BYPASSED, "nodes", "n1 connected directly")
                : Verdict.valid();
    var result = exploration(checkedBy(bypassedOnce), 10).run(UNLIMITED);
    assertThat(result.outcome()).isEqualTo(Outcome.INCONCLUSIVE);
    assertThat(result.text()).contains("not connected to the system", "link-bypassed:nodes");
  }

  @Test
  void a_checker_that_throws_in_some_runs_makes_the_search_inconclusive() {
    Checker fragile =
        history -> {
          if (history.stream().anyMatch(op -> op.f().equals("pause"))) {
            throw new IllegalStateException("cannot handle pauses");
          }
          return Verdict.valid();
        };
    var result = exploration(checkedBy(fragile), 40).run(UNLIMITED);
    assertThat(result.outcome()).isEqualTo(Outcome.INCONCLUSIVE);
    assertThat(result.text()).contains("the test itself failed", "cannot handle pauses");
  }

  @Test
  void a_crash_is_a_note_or_on_request_a_failure() {
    SimulatedNode fragile =
        new SimulatedNode() {
          @Override
          public void start(SimulatedHost host) {
            host.after(Duration.ofSeconds(3), () -> Integer.parseInt("fragile"));
          }

          @Override
          public void receive(String from, Map<String, @Nullable Object> body) {}
        };
    var backend = SimulatedBackend.of(3, name -> name.equals("n3") ? fragile : new Tally(false));
    var trial = Tally.trial(false, runs).on(backend.clientsAt("n1", "n2"));
    var exploration = exploration(trial, 20).tolerating(FaultModel.of(PARTITION));
    assertThat(exploration.run(UNLIMITED).assertValid().text())
        .contains("fragile", "failOnCrash()");
    assertThat(exploration.failOnCrash().run(UNLIMITED).assertFailure().text())
        .startsWith("INVALID: n3 crashed by itself");
  }

  @Test
  void a_node_that_never_returns_ends_the_search() {
    var release = new Semaphore(0);
    var trial =
        Tally.trial(false, runs)
            .stepTimeout(Duration.ofMillis(300))
            .on(
                SimulatedBackend.of(
                    1,
                    name -> {
                      release.acquireUninterruptibly();
                      return new Tally(false);
                    }));
    try {
      assertThatThrownBy(() -> exploration(trial, 1).run(UNLIMITED))
          .isInstanceOf(HarnessFailure.class)
          .hasMessageContainingAll("is stuck in", "ExplorationTest", "reproduce:");
    } finally {
      release.release(Integer.MAX_VALUE);
    }
  }

  @Test
  void mistakes_in_the_setup_are_rejected_with_their_cause() {
    var exploration = exploration(Tally.trial(false, runs), 5);
    assertThatThrownBy(() -> exploration.tolerating(FaultModel.of(MEMBERSHIP)).run(UNLIMITED))
        .isInstanceOf(SetupFailure.class)
        .hasMessageContaining("supports no fault of the model");
    assertThatThrownBy(
            () -> exploration.tolerating(FaultModel.standard().exempting("n7")).run(UNLIMITED))
        .hasMessageContaining("n7");
    assertThatThrownBy(() -> exploration.run(Duration.ZERO)).hasMessageContaining("positive");
    assertThatThrownBy(() -> Exploration.of(Trial.named("empty")).run(UNLIMITED))
        .hasMessageContaining("add .workload");
  }
}
