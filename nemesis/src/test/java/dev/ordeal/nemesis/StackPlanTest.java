package dev.ordeal.nemesis;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.ExperimentResult;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.Events;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.CustomFault;
import dev.ordeal.harness.cluster.Disks;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.Roles;
import dev.ordeal.harness.cluster.Services;
import dev.ordeal.harness.cluster.Services.Member;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.Traffic;
import dev.ordeal.harness.cluster.internal.capabilities.CustomFaults;
import dev.ordeal.harness.cluster.internal.capabilities.LinkRequests.Role;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.internal.experiments.catalogue.Checks;
import dev.ordeal.nemesis.internal.experiments.catalogue.Discoveries;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction;
import dev.ordeal.nemesis.internal.experiments.catalogue.Procedure;
import dev.ordeal.nemesis.internal.experiments.catalogue.SeenRequest;
import dev.ordeal.nemesis.internal.experiments.catalogue.StackExperiments;
import dev.ordeal.nemesis.internal.experiments.planner.Experiment;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@link Plan#everything()} on a stack of services, in virtual time. */
@Tag("ci")
class StackPlanTest {
  @TempDir private Path folder;

  private Run run(String plan, int seconds, UnaryOperator<Cluster> change) throws IOException {
    return SimulatedServices.run(
        folder,
        Plan.parse(plan),
        seconds,
        testbed -> change.apply(SimulatedServices.of(testbed, ofSeconds(3))));
  }

  private Run run(String plan, int seconds) throws IOException {
    return run(plan, seconds, cluster -> cluster);
  }

  private static List<String> names(Run run) {
    return Events.all(run.history(), RunEvent.Step.class).map(one -> one.event().name()).toList();
  }

  @Test
  void as_a_part_of_another_plan_it_names_the_steps_that_did_not_fit() throws IOException {
    Run run = run("everything; and bump-clock n1 1500 ms, once for 1 s", 150).assertValid();

    assertThat(run.verdict().evidence().notes())
        .singleElement()
        .asString()
        .contains("did not fit", "app->pay: drop all data for 65 s");
  }

  @Test
  void as_a_part_of_another_plan_it_outlasts_a_declared_reaction_time() throws IOException {
    var ofPeers = Optional.of(new BusyTraffic(Map.of(), Map.of()));
    Run run =
        SimulatedServices.run(
            folder,
            Plan.parse("everything; and bump-clock n1 1500 ms, once for 1 s"),
            150,
            testbed ->
                new Lacking(
                    SimulatedServices.of(testbed, Duration.ZERO), Map.of(Traffic.class, ofPeers)),
            trial -> trial.reactionTime(ofSeconds(20)));

    assertThat(Events.all(run.history(), RunEvent.Reaction.class).map(Events.Recorded::event))
        .filteredOn(one -> one.kind() == RunEvent.Reaction.Kind.OUTLASTED)
        .isNotEmpty()
        .allMatch(one -> one.time().equals(ofSeconds(20)));
  }

  /** Returns the list of an application with one transaction. */
  private List<Procedure> listOfTransaction() throws IOException {
    return listOfTransaction(new ArrayList<>());
  }

  /** Also adds the faults for which the nemesis is prepared before the baseline. */
  private List<Procedure> listOfTransaction(List<Fault> prepared) throws IOException {
    var requests =
        List.of(
            new SeenRequest("app", "db", "COMMIT", Role.COMMIT, true, ofSeconds(1)),
            new SeenRequest("app", "db", "INSERT t", Role.WRITE, true, ofSeconds(1)));
    var seen =
        new Discoveries(
            requests,
            List.of(),
            1,
            ofSeconds(1),
            Set.of(),
            Set.of(),
            Map.of(),
            Set.of(),
            Map.of(),
            1,
            Optional.empty(),
            false);
    var list = new ArrayList<Procedure>();
    run(
        "kill n1, once for 1 s",
        2,
        cluster -> {
          var plan = StackExperiments.of(Plan.everything(), cluster, any -> {}, true).orElseThrow();
          list.addAll(plan.experiments(seen));
          prepared.addAll(plan.faults());
          return cluster;
        });
    return list;
  }

  /** Returns the experiments of a dependency with three nodes. */
  private List<Procedure> listOfCluster(boolean failsOver, Duration lossWindow) throws IOException {
    var nodes = List.of("n3", "n4", "n5");
    var db =
        new Member("db", "processes", nodes, List.of(), false, false, false, lossWindow, failsOver);
    var app = new Member("app", "processes", List.of("n1", "n2"), List.of("db"), false, true);
    return listOfDb(List.of(db, app), Set.of("n1", "n2"), Discoveries.NONE);
  }

  private List<Procedure> listOfDb(List<Member> services, Set<String> served, Discoveries seen)
      throws IOException {
    Map<Class<?>, Optional<?>> stack =
        Map.of(
            Services.class, Optional.of(new Services(services)),
            Roles.class, Optional.of(new Roles(Map.of(), served)));
    var list = new ArrayList<Procedure>();
    run(
        "kill n1, once for 1 s",
        2,
        cluster -> {
          var plan =
              StackExperiments.of(Plan.everything(), new Lacking(cluster, stack), _ -> {}, true);
          list.addAll(plan.orElseThrow().experiments(seen));
          return cluster;
        });
    return list.stream().filter(one -> one.target().equals("db")).toList();
  }

  /** After a silent partition, TCP would deliver the writes that the peers were meant to lack. */
  @Test
  void a_leader_loses_its_peers_behind_closed_connections() throws IOException {
    var zk = new Member("zk", "processes", List.of("n4", "n5"), List.of(), false, false);
    var db = new Member("db", "processes", List.of("n1", "n2", "n3"), List.of("zk"), false, true);

    assertThat(
            listOfDb(List.of(zk, db), Set.copyOf(db.nodes()), Discoveries.ofClusters(Set.of("db"))))
        .filteredOn(one -> one.form().endsWith("after it has lost its peers"))
        .flatMap(Procedure::mainFaults)
        .filteredOn(fault -> fault.inject().equals("partition"))
        .isNotEmpty()
        .allMatch(fault -> fault.aim().containsValue("refuse"));
  }

  @Test
  void a_dependency_that_fails_over_gets_only_what_its_clients_notice() throws IOException {
    assertThat(listOfCluster(true, Duration.ZERO))
        .filteredOn(one -> !one.name().matches(".*(power|clock).*"))
        .extracting(Procedure::form)
        .containsExactly(
            "kill the leader",
            "pause the leader",
            "isolate the leader",
            "deploy",
            "kill a majority");
    assertThat(listOfCluster(false, Duration.ZERO))
        .extracting(Procedure::form)
        .contains("kill all replicas", "random mix 1");
  }

  @Test
  void one_that_may_lose_writes_fails_over_only_while_the_load_pauses() throws IOException {
    assertThat(listOfCluster(true, ofSeconds(1)))
        .filteredOn(one -> !one.name().matches(".*(power|clock).*"))
        .allMatch(one -> one.has(Procedure.Flag.PAUSES_LOAD))
        .extracting(Procedure::form)
        .containsExactly("kill the leader", "deploy", "kill a majority");
  }

  /** A system with much data may keep so long a log that no follower needs a snapshot. */
  @Test
  void only_a_catch_up_with_disks_is_worth_a_fresh_stack() throws IOException {
    var seen =
        new Discoveries(
            List.of(),
            List.of(),
            1,
            ofSeconds(1),
            Set.of(),
            Set.of("app"),
            Map.of("app", 1),
            Set.of("app"),
            Map.of(),
            1,
            Optional.empty(),
            false);
    var prefersFresh = new ArrayList<Boolean>();
    run(
        "kill n1, once for 1 s",
        2,
        cluster -> {
          var withoutDisks = new Lacking(cluster, Map.of(Disks.class, Optional.empty()));
          for (Cluster stack : List.of(cluster, withoutDisks)) {
            var plan = StackExperiments.of(Plan.everything(), stack, any -> {}, true).orElseThrow();
            plan.experiments(seen).stream()
                .filter(one -> one.name().equals("app: kill a follower while it catches up"))
                .map(one -> one.describe(new Checks(true, false, false)))
                .forEach(one -> prefersFresh.add(one.has(Experiment.Trait.PREFERS_OWN_STACK)));
          }
          return cluster;
        });

    assertThat(prefersFresh).containsExactly(true, false);
  }

  /** The faults that are still active at the end are healed in the order of their injection. */
  @Test
  void no_hold_outlasts_the_restart_of_its_sender() throws IOException {
    for (Procedure one : listOfTransaction().stream().filter(Procedure::restarts).toList()) {
      var active = new ArrayList<Fault>();
      for (Instruction step : one.instructions()) {
        if (step instanceof Instruction.Inject inject) {
          active.add(inject.fault());
        } else if (step instanceof Instruction.Heal heal) {
          active.remove(heal.fault());
        }
      }
      assertThat(active.stream().dropWhile(fault -> !one.mainFaults().contains(fault)))
          .as(one.name())
          .noneMatch(fault -> fault.inject().equals("hold"));
    }
  }

  @Test
  void the_nemesis_knows_the_faults_of_the_experiments_that_the_baseline_adds() throws IOException {
    var prepared = new ArrayList<Fault>();
    var list = listOfTransaction(prepared);

    assertThat(list)
        .extracting(Procedure::name)
        .contains("app->db: deliver late COMMIT", "db: kill for 65 s")
        .doesNotContain("app: kill for 65 s");
    assertThat(prepared)
        .extracting(Fault::inject)
        .containsAll(list.stream().flatMap(one -> one.kinds().stream()).toList());
  }

  @Test
  void the_maintenance_of_an_exempt_service_is_named_as_left_out() throws IOException {
    var notes = new ArrayList<String>();
    var tasks =
        new TreeMap<>(Map.of("settle", CustomFault.maintenance("settle", "pay", node -> {})));
    run(
        "kill n1, once for 1 s",
        2,
        cluster -> {
          var withTask =
              new Lacking(
                  cluster, Map.of(CustomFaults.class, Optional.of(new CustomFaults(tasks))));
          StackExperiments.of(Plan.everything(), withTask, notes::add, true);
          return cluster;
        });

    assertThat(notes).contains("The fault 'settle' was left out: no fault targets pay.");
  }

  @Test
  void the_quick_list_kills_each_service_once_and_has_no_long_fault() throws IOException {
    var quick =
        listOfTransaction().stream()
            .filter(one -> one.describe(Checks.UNKNOWN).has(Experiment.Trait.QUICK))
            .toList();

    assertThat(quick)
        .filteredOn(Procedure::restarts)
        .extracting(Procedure::name)
        .containsExactlyInAnyOrder("db: kill", "cache: kill", "app: kill all replicas");
    assertThat(quick).allMatch(one -> one.length().toSeconds() < 5);
    assertThat(quick)
        .filteredOn(Procedure::isDiscovered)
        .extracting(Procedure::name)
        .containsExactly("app->db: lose the response to COMMIT");
  }

  @Test
  void a_fault_that_lasts_for_a_time_shares_neither_a_check_nor_its_injection() throws IOException {
    assertThat(listOfTransaction())
        .filteredOn(one -> !one.isDiscovered())
        .isNotEmpty()
        .noneMatch(one -> one.describe(Checks.UNKNOWN).sharing().isPresent());
  }

  @Test
  void every_link_and_service_meets_each_of_its_faults_once() throws IOException {
    Run run = run("everything", 2000);

    run.assertValid();
    for (String link : List.of("app->db", "app->cache", "app->pay")) {
      for (String what :
          List.of(
              "lose responses at random",
              "silence the open connections",
              "refuse connections for 65 s",
              "drop all data for 65 s")) {
        assertThat(names(run)).contains(link + ": " + what);
      }
    }
    assertThat(names(run))
        .doesNotHaveDuplicates()
        .contains(
            "db: kill",
            "db: stop gracefully",
            "app->pay: return errors at random",
            "app: kill n1",
            "app: pause n2")
        .endsWith("app->pay: silence the open connections")
        .doesNotContain("pay: kill");
  }

  @Test
  void only_replicas_that_exchange_traffic_are_cut_off_from_each_other() throws IOException {
    var ofPeers = Optional.of(new BusyTraffic(Map.of(), Map.of()));
    Run cluster = run("everything", 1, all -> new Lacking(all, Map.of(Traffic.class, ofPeers)));
    Run replicas = run("everything", 1);

    assertThat(cluster.experiments())
        .extracting(ExperimentResult::name)
        .contains("app: drop the data to n1", "app: isolate n2 for 65 s");
    assertThat(replicas.experiments())
        .extracting(ExperimentResult::name)
        .contains("app: kill n1")
        .doesNotContain("app: drop the data to n1", "app: isolate n2 for 65 s");
  }

  @Test
  void a_node_that_cannot_start_during_a_partition_is_started_after_it() throws IOException {
    var nodes = new Member("db", "processes", List.of("n2", "n3", "n4"), List.of(), false, false);
    var failures = new AtomicInteger();
    Run run =
        SimulatedServices.run(
            folder,
            Plan.parse("everything"),
            2000,
            testbed -> {
              Cluster cluster = SimulatedServices.of(testbed, Duration.ZERO);
              var processes = cluster.capability(Processes.class).orElseThrow();
              InvocationHandler needsAllPeers =
                  (self, method, args) -> {
                    if (method.getName().equals("startTogether")
                        && !((List<?>) args[0]).isEmpty()
                        && testbed.isPartitioned()) {
                      failures.incrementAndGet();
                      throw new IllegalStateException("it was not ready");
                    }
                    return method.invoke(processes, args);
                  };
              return new Lacking(
                  cluster,
                  Map.of(
                      Services.class,
                      Optional.of(new Services(List.of(nodes))),
                      Roles.class,
                      Optional.of(new Roles(Map.of(), Set.of("n1"))),
                      Processes.class,
                      Optional.of(SimulatedServices.proxy(Processes.class, needsAllPeers))));
            });

    run.assertValid();
    assertThat(failures).hasPositiveValue();
  }

  @Test
  void excluding_a_partition_of_the_leader_excludes_those_of_any_node() throws IOException {
    assertThat(run("everything but partition leader", 1).experiments())
        .extracting(ExperimentResult::name)
        .contains("db: kill")
        .noneMatch(name -> name.contains("isolate") || name.contains("refuse"));
  }

  @Test
  void each_experiment_is_checked() throws IOException {
    Run run = run("everything", 400);
    var marks = Set.of("step", "recovery-check", "recovered");
    var order = Rehearsal.ops(run).stream().map(Op::f).filter(marks::contains).toList();
    assertThat(String.join(" ", order).replace("step recovery-check recovered", "").strip())
        .matches("(recovery-check recovered ?)+");
  }

  /** The checks of this workload only see that operations succeed. */
  @Test
  void no_restart_of_the_application_follows_a_fault_of_its_dependencies() throws IOException {
    List<String> names = names(run("everything", 400));

    assertThat(names.get(0)).isEqualTo("app: kill n1");
    assertThat(names.subList(names.indexOf("db: kill"), names.size()))
        .noneMatch(name -> name.matches("app: (kill|stop|deploy|lose power|restart).*"));
  }

  @Test
  void a_short_trial_lists_what_did_not_fit() throws IOException {
    Run run = run("everything", 60);
    run.assertValid();
    assertThat(run.experiments())
        .filteredOn(one -> one.name().endsWith("for 65 s"))
        .isNotEmpty()
        .allMatch(one ->
            one.status() == ExperimentResult.Status.NOT_RUN && one.detail().contains("time"));
  }

  @Test
  void a_very_short_trial_tests_each_link_and_service() throws IOException {
    assertThat(names(run("everything", 1).assertValid()))
        .map(name -> name.replaceAll(":.*", ""))
        .containsOnly("app", "db", "cache", "app->db", "app->cache", "app->pay");
  }

  @Test
  void within_a_phase_the_list_ends_in_time() throws IOException {
    Run run = run("phases [calm 2 s] [storm 100 s: everything]", 110);

    run.assertValid();
    assertThat(run.verdict().evidence().notes())
        .anyMatch(note -> note.matches(".*did not fit.*for 65 s.*"));
  }

  @Test
  void a_phase_in_which_a_link_met_no_fault_is_inconclusive() throws IOException {
    assertThat(run("phases [storm 20 s: everything]", 25).verdict().evidence().causes())
        .extracting(Gap::cause)
        .contains(Gap.Cause.FAULT_NOT_APPLIED);
  }

  @Test
  void exclusions_match_by_kind_and_target() throws IOException {
    Run run = run("everything exempting cache but kill db, silence app->pay", 400);
    run.assertValid();
    assertThat(Rehearsal.ops(run).stream().map(op -> EventCodec.id(op).text()))
        .anyMatch(text -> text.startsWith("stop db"))
        .anyMatch(text -> text.startsWith("silence app->db"))
        .noneMatch(text -> text.matches(".*(kill (db|n3)|silence app->pay|cache|n4).*"));
  }

  @ParameterizedTest
  @CsvSource({
    "everything, kill dv",
    "everything, silence app->dv",
    "dependencies-of app, kill one@dv"
  })
  void an_exclusion_with_an_unknown_name_is_rejected(String plan, String exclusion) {
    assertThatThrownBy(() -> run(plan + " but " + exclusion, 1))
        .isInstanceOf(SetupFailure.class)
        .hasMessageContaining("cannot exclude '" + exclusion + "'");
  }

  @Test
  void a_link_without_traffic_gets_one_experiment_and_is_reported() throws IOException {
    var silent = Optional.of(new DirectTraffic(Set.of(), false));
    Run run = run("everything", 400, all -> new Lacking(all, Map.of(Traffic.class, silent)));
    assertThat(run.experiments())
        .filteredOn(one -> one.name().startsWith("app->db"))
        .extracting(ExperimentResult::status)
        .containsExactly(ExperimentResult.Status.INCONCLUSIVE);
    assertThat(run.verdict().evidence().causes())
        .extracting(Gap::code)
        .contains("link-untested:app->db");
  }

  @Test
  void a_service_that_may_lose_writes_is_ended_only_after_a_pause_of_the_load() throws IOException {
    Duration window = ofSeconds(2);
    var db =
        new Member("db", "processes", List.of("n3"), List.of(), false, false, false, window, false);
    var app = new Member("app", "processes", List.of("n1"), List.of("db"), false, false);
    var stack = Optional.of(new Services(List.of(db, app)));
    Run run = run("everything", 200, all -> new Lacking(all, Map.of(Services.class, stack)));
    long lastRequest = 0;
    int endings = 0;
    for (Op op : run.history().stream().filter(op -> op.type() == Op.Type.INVOKE).toList()) {
      if (!op.isNemesis()) {
        lastRequest = op.time();
      } else if (String.valueOf(op.value())
          .matches(".*=(kill|stop|power-loss) (db|n3) #.*draw.*")) {
        endings++;
        assertThat(op.time() - lastRequest).isGreaterThan(window.toNanos());
      }
    }
    assertThat(endings).isGreaterThanOrEqualTo(3);
  }
}
