package dev.ordeal.systems.storage;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.ExperimentResult;
import dev.ordeal.checkers.ExperimentResult.Status;
import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.InjectionId;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.nemesis.Targets;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.ring.RingClient;
import dev.ordeal.testing.ExperimentSelection;
import dev.ordeal.workloads.Stores;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the disk arrays under lasting damage to their files. {@code storage-verified} repairs each
 * kind, {@code storage-mirrored} only what its checksums detect, and {@code storage-striped} none.
 */
@ExtendWith(OrdealExtension.class)
@Tag("ci")
class DamagedDisksTrial {
  private static final Set<String> WRONG_DATA = Set.of("lost-write", "stale-read", "thin-air-read");

  private static Trial on(Trial trial, Backend backend) {
    return trial
        .on(backend)
        .workload(Stores.of(RingClient.connector()).pace(100, 20).linearizable());
  }

  private static Fault damage(String verb, String node) {
    Targets one = Targets.named(node);
    return switch (verb) {
      case "corrupt" -> Fault.corruptFile(one, "**", 2);
      case "truncate" -> Fault.truncateFile(one, "**");
      case "delete" -> Fault.deleteFile(one, "**");
      default -> Fault.revertFile(one, "**");
    };
  }

  /** Damages every disk in turn, which the data survives only if each is repaired in time. */
  private static Trial eachInTurn(Trial trial, String verb) {
    var turns =
        IntStream.rangeClosed(1, 5)
            .mapToObj(n -> damage(verb, "n" + n).once(ofMillis(400)).after(ofMillis(800L * n)))
            .toList();
    return trial.faults(Plan.together(turns.toArray(Plan[]::new))).time(ofSeconds(5));
  }

  @ParameterizedTest
  @ValueSource(strings = {"corrupt", "truncate", "delete", "revert"})
  void the_verified_array_repairs_one_disk_after_another(String verb, Trial trial) {
    Run run = eachInTurn(on(trial, Clusters.simulated("storage-verified")), verb).run();

    assertThat(run.assertValid().verdict().evidence().faults().get(verb + "-file").bit())
        .isEqualTo(5);
  }

  @ParameterizedTest
  @ValueSource(strings = {"corrupt", "truncate", "delete", "revert"})
  void the_striped_array_returns_wrong_data(String verb, Trial trial) {
    Run run = eachInTurn(on(trial, Clusters.simulated("storage-striped")), verb).run();

    run.assertAnomaly(WRONG_DATA);
  }

  private static Run list(Trial trial, Backend backend, String experiments) {
    return ExperimentSelection.only(
        experiments, on(trial, backend.toleratesFileDamage()).allExperiments()::run);
  }

  private static List<String> damage(Run run, Status status) {
    return run.experiments().stream()
        .filter(one -> one.name().contains(": damage ") && one.status() == status)
        .map(ExperimentResult::name)
        .toList();
  }

  @Test
  void the_list_passes_the_verified_array(Trial trial) {
    Run run = list(trial, Clusters.simulated("storage-verified"), "*: damage *").assertValid();

    // The label changes only when a disk is lost.
    assertThat(damage(run, Status.NOT_RUN))
        .containsExactly("cluster: damage label by an older version");
    assertThat(damage(run, Status.PASSED)).hasSize(11);
  }

  @Test
  void the_list_finds_what_checksums_miss(Trial trial) {
    Run run = list(trial, Clusters.simulated("storage-mirrored"), "*: damage block/*");

    assertThat(damage(run.assertAnomaly(WRONG_DATA), Status.FAILED))
        .containsExactlyInAnyOrder(
            "cluster: damage block/N by deletion", "cluster: damage block/N by an older version");
    var whileTheQuorumNeedsIt =
        run.history().stream()
            .dropWhile(op -> !isReadsWatch(op, RunEvent.Watch.class))
            .takeWhile(op -> !isReadsWatch(op, RunEvent.Unwatch.class))
            .filter(op -> !op.isNemesis() && op.type() == Op.Type.INVOKE);
    assertThat(whileTheQuorumNeedsIt).isNotEmpty().allMatch(op -> op.f().equals("read"));
  }

  private static boolean isReadsWatch(Op op, Class<? extends RunEvent.Request> event) {
    return op.type().completes()
        && EventCodec.is(op, event)
        && EventCodec.id(op).text().equals(InjectionId.READS_WATCH);
  }
}
