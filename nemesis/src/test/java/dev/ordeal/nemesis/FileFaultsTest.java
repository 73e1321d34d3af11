package dev.ordeal.nemesis;

import static dev.ordeal.nemesis.Replicas.once;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.ordeal.checkers.ExperimentResult;
import dev.ordeal.checkers.ExperimentResult.Status;
import dev.ordeal.checkers.Gap;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.results.run.Outcome;
import dev.ordeal.testing.ExperimentSelection;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests the faults that damage files, their experiments, and the verdicts on damaged nodes. */
@Timeout(180)
@Tag("ci")
class FileFaultsTest {
  private static final Targets N2 = Targets.named("n2");

  @TempDir private Path store;
  private final Replicas replicas = new Replicas();

  private Trial trial() {
    return Replicas.asking(store, replicas.down).on(replicas.backend());
  }

  private Run run(Fault fault) {
    return trial().faults(once(fault)).time(ofSeconds(2)).run();
  }

  private Run list(String experiments) {
    Trial list =
        trial()
            .on(replicas.backend().toleratesFileDamage())
            .faults(Plan.everything())
            .allExperiments();
    return ExperimentSelection.only(experiments, list::run);
  }

  private static List<String> notes(Run run) {
    return run.verdict().evidence().notes();
  }

  private static String probes(Run run) {
    return run.history().stream().filter(op -> op.isNemesis()).map(op -> op.value()).toList() + "";
  }

  private static Map<String, Status> damage(Run run) {
    var statuses = new TreeMap<String, Status>();
    run.experiments().stream()
        .filter(one -> one.name().contains(": damage "))
        .forEach(one -> statuses.put(one.name(), one.status()));
    return statuses;
  }

  @Test
  void each_kind_records_its_file_and_repeats_with_the_seed() {
    Map.of(
            Fault.corruptFile(N2, "meta", 1), "n2: flipped meta at ",
            Fault.truncateFile(N2, "m*"), "n2: cut meta to ",
            Fault.deleteFile(N2, "**"), "n2: deleted meta, deleted wal/7",
            Fault.revertFile(N2, "**"), "n2: reverted wal/7")
        .forEach((fault, probe) ->
            assertThat(probes(run(fault).assertValid()))
                .contains(probe)
                .isEqualTo(probes(run(fault))));
  }

  @Test
  void the_heal_does_not_repair_and_a_count_limits_the_files() {
    var seen = new ArrayList<String>();
    replicas.atDamage = host -> seen.add(host.name());

    run(Fault.corruptFile(N2, "meta", 1)).assertValid();

    assertThat(seen).containsExactly("n2");
    assertThat(probes(run(Fault.deleteFile(N2, "**").atMost(1)))).doesNotContain(", deleted ");
  }

  @Test
  void a_fault_that_changes_no_file_is_inconclusive() {
    Map.of(
            Fault.deleteFile(N2, "*.wal"), "no file in the data folder matches",
            Fault.revertFile(N2, "meta"), "had not changed")
        .forEach((fault, why) -> {
          Run run = run(fault);
          assertThat(run.outcome()).isEqualTo(Outcome.INCONCLUSIVE);
          assertThat(run.verdict().evidence().causes())
              .anyMatch(
                  gap -> gap.cause() == Gap.Cause.FAULT_UNCONFIRMED && gap.text().contains(why));
        });
  }

  @Test
  void such_a_fault_excuses_no_failed_start() {
    replicas.atStart =
        host -> {
          if (host.now() > 0) {
            replicas.refuse(host);
          }
        };

    run(Fault.deleteFile(N2, "*.wal")).assertAnomaly("failed-restart");
  }

  @Test
  void nor_does_the_damage_of_another_target() {
    replicas.atStart =
        host -> {
          if (host.name().equals("n1")) {
            host.disk().write("extra", Map.of("id", 1L));
          } else if (host.name().equals("n2") && host.now() > 0) {
            replicas.refuse(host);
          }
        };

    Run run = run(Fault.deleteFile(Targets.all(), "extra"));

    run.assertAnomaly("failed-restart");
    assertThat(probes(run)).contains("n1: deleted extra", "the files of n2 are intact");
  }

  @Test
  void a_damaged_node_may_refuse_to_start_and_is_then_not_polled() {
    replicas.atDamage = replicas::refuse;

    Run run = run(Fault.deleteFile(N2, "meta")).assertValid();

    assertThat(notes(run))
        .anyMatch(note -> note.startsWith("n2 cannot start again, which is allowed after the del"))
        .noneMatch(note -> note.contains("start-deleted"));
    assertThat(run.history().get(run.history().size() - 1).time())
        .isLessThan(ofSeconds(4).toNanos());
  }

  @Test
  void it_may_also_exit_later_or_never_serve() {
    replicas.atDamage = host -> host.after(ofMillis(1200), () -> replicas.refuse(host));
    run(Fault.deleteFile(N2, "meta")).assertValid();

    replicas.atDamage = host -> replicas.down.add(host.name());
    assertThat(notes(run(Fault.deleteFile(N2, "meta")).assertValid()))
        .anyMatch(note -> note.startsWith("n2 did not serve all requests in the end"));
  }

  @Test
  void the_list_has_each_damage_for_each_kind_of_file() {
    replicas.atDamage = replicas::refuse;

    Run run = list("*: damage *").assertValid();

    assertThat(damage(run))
        .containsOnlyKeys(
            Set.of("meta", "wal/N").stream()
                .flatMap(kind ->
                    Set.of("flipped bytes", "truncation", "deletion", "an older version").stream()
                        .map(means -> "cluster: damage " + kind + " by " + means))
                .toList())
        .allSatisfy((name, status) ->
            assertThat(status)
                .as(name)
                .isEqualTo(
                    name.endsWith("meta by an older version") ? Status.NOT_RUN : Status.PASSED));
    assertThat(run.directory().resolve("sessions").resolve("9")).isDirectory();
  }

  @Test
  void the_other_nodes_must_serve_without_the_damaged_one() {
    replicas.atDamage =
        host -> {
          replicas.down.addAll(host.nodes());
          replicas.refuse(host);
        };

    Run run = list("cluster: damage meta by deletion").assertAnomaly("no-progress");

    assertThat(run.experiments())
        .filteredOn(one -> one.status() == Status.FAILED)
        .map(ExperimentResult::name)
        .containsExactly("cluster: damage meta by deletion");
  }

  @Test
  void an_experiment_has_no_result_before_its_final_phase() {
    replicas.atDamage = host -> replicas.down.addAll(host.nodes());
    var backend = replicas.backend().toleratesFileDamage();
    Trial list =
        Replicas.printing(store, replicas.down)
            .on(backend)
            .faults(Plan.everything())
            .faults(Plan.everything())
            .allExperiments();
    var console = new ByteArrayOutputStream();
    PrintStream former = System.out;
    System.setOut(new PrintStream(console, true, StandardCharsets.UTF_8));
    try {
      ExperimentSelection.only("cluster: damage meta by deletion", list::run);
    } finally {
      System.setOut(former);
    }

    assertThat(console.toString(StandardCharsets.UTF_8).lines())
        .filteredOn(line -> line.contains(" s  cluster: damage meta"))
        .isNotEmpty()
        .allMatch(line -> line.contains("FAILED"));
  }

  @Test
  void without_the_declaration_the_verdict_lists_the_damage_as_not_tested() {
    Run run =
        ExperimentSelection.only(
            "baseline", trial().faults(Plan.everything()).allExperiments()::run);

    assertThat(damage(run)).isEmpty();
    assertThat(run.details()).contains("Damage to the files of cluster was left out: declare");
  }

  @Test
  void an_invalid_glob_is_rejected() {
    for (String glob : List.of("", "[", "/etc/*", "../*")) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> Fault.deleteFile(N2, glob))
          .withMessageStartingWith("files must be a glob");
    }
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs /bin/sh")
  void a_process_that_refuses_to_start_does_not_use_up_its_start_timeout() throws IOException {
    String script =
        "[ -e wal ] || echo data > wal; grep -qx data wal || { echo 'panic: bad wal'; exit 1; };"
            + " echo up; exec sleep 600";
    var db =
        Service.process("db", "/bin/sh", "-c", script)
            .withoutPort()
            .file("db.conf", "given")
            .readyWhenLogged("up")
            .startTimeout(ofSeconds(600))
            .replicas(3);

    Run run;
    try (var front = Replicas.listening()) {
      run =
          trial()
              .on(Stack.of(Service.running("front", front::getLocalSocketAddress), db))
              .forbidLogLine("^panic")
              .faults(once(Fault.corruptFile(Targets.named("db-2"), "**", 2)))
              .time(ofSeconds(1))
              .run();
    }

    assertThat(run.verdict().anomalies()).isEmpty();
    assertThat(probes(run)).contains("db-2: flipped wal at ").doesNotContain("db.conf");
    assertThat(notes(run))
        .anyMatch(note -> note.startsWith("db-2 cannot start again, which is allowed"))
        .anyMatch(note -> note.endsWith("allowed after the corrupt-file: panic: bad wal"))
        .anyMatch(note -> note.startsWith("The log of front may have a forbidden line"));
  }
}
