package dev.ordeal.runner;

import static dev.ordeal.runner.Warehouses.BOOKS;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import dev.ordeal.checkers.ExperimentResult;
import dev.ordeal.checkers.ExperimentResult.Status;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.CustomFault;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.results.RunStore;
import dev.ordeal.results.StoredRun;
import dev.ordeal.runner.Warehouse.Bug;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;

/** Tests the list of experiments on a stack of real processes. */
@ExtendWith(OrdealExtension.class)
@Execution(CONCURRENT)
@Tag("ci")
class ExperimentsTest {
  private static final String RETRY = "app->books: return 500 after processing POST /orders/N";
  private static final String DEATH = "app->books: return 429 to POST /shipments/N";
  private static final String STOP = "app: stop gracefully during POST /shipments/N to books";
  private static final String REJECTION = "app->books: return 429 to POST /orders/N";
  private static final Bug[] THREE = {Bug.RETRIES, Bug.WORKER_DIES, Bug.COMMITS_UNFINISHED};

  /** Leaves out the slow experiments, and those that would meet the same bugs by chance. */
  private static Trial brief(Trial trial, Service books, Bug... bugs) {
    Trial brief = Warehouses.trial(trial, books, bugs).recovery(ofSeconds(6));
    for (String part :
        List.of(
            " for ",
            "at random",
            " each ",
            "silence",
            "burst",
            "reset",
            "latency",
            "restart",
            "/offsets",
            "/orders/N to books")) {
      brief = brief.exclude("*" + part + "*", "it would prolong this test");
    }
    return brief;
  }

  private static Trial accepting(Trial trial) {
    return trial
        .accept(RETRY, "repeated-effect", "ticket 1")
        .accept(DEATH, "stalled-effect", "ticket 2")
        .accept(STOP, "lost-effect in shipments", "ticket 3");
  }

  private static List<String> names(Run run, Status status) {
    return run.experiments().stream()
        .filter(one -> one.status() == status)
        .map(ExperimentResult::name)
        .toList();
  }

  @Test
  void one_run_shows_three_independent_bugs_and_is_valid_if_they_are_accepted(Trial trial) {
    Run run =
        accepting(brief(trial, BOOKS, THREE))
            .accept(REJECTION, "lost-effect", "ticket 4")
            .copies(2)
            .run();

    run.assertValid();
    assertThat(names(run, Status.ACCEPTED)).containsExactlyInAnyOrder(RETRY, DEATH, STOP);
    assertThat(run.text().replaceAll("\\s+", " "))
        .contains("ticket 1", "ticket 4", "no longer occurs", "it would prolong")
        .contains("1 write (excluded: it would prolong this test): POST /offsets/N on app->books");
  }

  @Test
  void a_fourth_bug_makes_it_invalid_and_can_end_the_run(Trial trial) {
    Run run =
        accepting(
                brief(
                    trial,
                    BOOKS,
                    Bug.RETRIES,
                    Bug.WORKER_DIES,
                    Bug.COMMITS_UNFINISHED,
                    Bug.IGNORES_REJECTION))
            .failFast()
            .run();

    run.assertAnomaly("lost-effect");
    assertThat(names(run, Status.FAILED)).containsExactly(REJECTION);
    assertThat(names(run, Status.NOT_RUN)).contains(RETRY);
  }

  @Test
  void a_late_duplicate_of_the_last_experiment_fails_it(Trial trial) {
    Trial last = brief(trial, BOOKS, Bug.RETRIES_LATE).recovery(ofSeconds(10));
    for (String other : List.of("app: *", "*lose*", "*429*", "*503*", "*/shipments*", "*/queue")) {
      last = last.exclude(other, "it would follow");
    }

    Run run = last.run().assertAnomaly("repeated-effect");

    assertThat(names(run, Status.FAILED)).containsExactly(RETRY);
    assertThat(names(run, Status.PASSED)).containsExactly("baseline");
  }

  @Test
  void a_short_time_still_tests_each_target_and_the_custom_fault(Trial trial) {
    var affected = ConcurrentHashMap.<String>newKeySet();
    var own =
        CustomFault.of(
            "mark",
            (node, cluster) -> {
              affected.add(node.name());
              return affected::clear;
            },
            (node, cluster) -> affected.contains(node.name()));

    Run run =
        Warehouses.trial(trial, BOOKS)
            .on(Warehouses.stack(BOOKS).withFault(own))
            .time(ofSeconds(1))
            .run();

    run.assertValid();
    assertThat(names(run, Status.PASSED))
        .extracting(name -> name.replaceAll(":.*", ""))
        .contains("app", "app->books", "custom");
    assertThat(run.text()).containsPattern("is VALID: \\d of \\d\\d experiments");
  }

  @Test
  void a_backlog_that_shrinks_may_outlast_the_recovery_time(Trial trial) {
    Warehouses.trial(trial, BOOKS, Bug.SLOW)
        .recovery(ofSeconds(3))
        .time(ofSeconds(1))
        .run()
        .assertValid();
  }

  @Test
  void a_stack_with_a_running_service_is_not_copied(Trial trial) throws IOException {
    var stub = Books.start(0);
    try {
      assertThatThrownBy(
              brief(trial, Service.running("books", stub::getAddress).http()).copies(2)::run)
          .isInstanceOf(SetupFailure.class)
          .hasMessageContainingAll("cannot run 2 copies", "books");
    } finally {
      stub.stop(0);
    }
  }

  private static Process inAnotherJvm(Path store, String property) throws IOException {
    String java = ProcessHandle.current().info().command().orElseThrow();
    return new ProcessBuilder(
            java,
            "-XX:TieredStopAtLevel=1",
            "-Dordeal.results=" + store,
            property,
            "-cp",
            System.getProperty("java.class.path"),
            Warehouses.class.getName())
        .redirectErrorStream(true)
        .start();
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows ends a process without its hooks")
  void an_interrupted_run_prints_its_results_and_has_a_report(@TempDir Path store)
      throws Exception {
    Process jvm = inAnotherJvm(store, "-Dordeal.quick=true");
    var output = new ArrayList<String>();
    try {
      for (String line : (Iterable<String>) jvm.inputReader().lines()::iterator) {
        output.add(line);
        if (line.matches("  passed.*app->books.*")) {
          jvm.toHandle().destroy();
        }
      }
    } finally {
      jvm.destroyForcibly().waitFor();
    }

    assertThat(String.join("\n", output))
        .containsPattern("warehouse: \\d+ experiments, 1 restart, about \\d+ \\w+")
        .contains(
            "warehouse is UNFINISHED", "only in the whole list", "kill before", "report.html");
    assertThat(RunStore.at(store).find("latest").resolve("report.html")).isNotEmptyFile();
    assertThat(RunStore.at(store).find("latest").resolve("verdict.txt"))
        .content()
        .contains("warehouse is UNFINISHED");
  }

  @Test
  void a_killed_run_keeps_its_results_and_leaves_no_process(@TempDir Path store) throws Exception {
    Process jvm = inAnotherJvm(store, "-Dordeal.copies=2");
    List<ProcessHandle> nodes;
    try {
      assertThat(jvm.inputReader().lines().anyMatch(line -> line.matches("  passed.*app: kill.*")))
          .isTrue();
      nodes = jvm.descendants().toList();
    } finally {
      jvm.destroyForcibly().waitFor();
    }

    assertThat(nodes).hasSizeGreaterThan(2);
    Awaitility.await()
        .atMost(Duration.ofMinutes(2))
        .until(() -> nodes.stream().allMatch(node -> node.info().command().isEmpty()));
    assertThat(StoredRun.open(RunStore.at(store).find("latest")).details())
        .contains("UNFINISHED")
        .containsPattern("passed.*app: kill");
  }
}
