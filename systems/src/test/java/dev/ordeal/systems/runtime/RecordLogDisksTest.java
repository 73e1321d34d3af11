package dev.ordeal.systems.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.internal.disks.FuseDisks;
import dev.ordeal.harness.internal.disks.FuseSupport;
import dev.ordeal.systems.simulator.NamedNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that {@link RecordLog} keeps synced records and discards torn ones after a power loss on a
 * FUSE disk.
 */
@Timeout(60)
@Tag("ci")
class RecordLogDisksTest {
  private static final int UNSYNCED = 20;

  @TempDir private Path folder;
  private final Node node = new NamedNode("n1");
  private FuseDisks disks;
  private Path data;

  @BeforeEach
  void mount() throws IOException {
    var problem = FuseSupport.problem();
    assumeTrue(problem.isEmpty(), problem::orElseThrow);
    var point = Files.createDirectory(folder.resolve("mount"));
    // This test acts as the node, so there is no process to kill.
    disks = FuseDisks.open(point, List.of("n1"), nodes -> {});
    data = point.resolve("n1");
  }

  @AfterEach
  void unmount() {
    if (disks != null) {
      disks.close();
    }
  }

  /** Syncs one record, and then triggers the power loss while many more are being synced. */
  private void losePowerDuringASync(Runnable powerLoss) throws Exception {
    try (var log = RecordLog.open(data)) {
      log.append("synced", Map.of("value", 1L));
      log.force();
      for (int i = 0; i < UNSYNCED; i++) {
        log.append("unsynced" + i, Map.of("value", (long) i));
      }
      long before = disks.evidence(node).syncsSlowed();
      disks.slowSync(node, Duration.ofMinutes(10));
      var sync = CompletableFuture.supplyAsync(() -> forced(log));
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> disks.evidence(node).syncsSlowed() > before);
      powerLoss.run();
      assertThat(sync.get(50, TimeUnit.SECONDS)).as("the sync succeeded").isFalse();
      disks.heal(node);
    }
  }

  private static boolean forced(RecordLog log) {
    try {
      log.force();
      return true;
    } catch (IOException failed) {
      return false;
    }
  }

  private TreeSet<String> keys() throws IOException {
    try (var log = RecordLog.open(data)) {
      return new TreeSet<>(log.replayed().keySet());
    }
  }

  @Test
  void an_unsynced_record_is_lost_and_a_synced_one_is_not() throws Exception {
    losePowerDuringASync(() -> disks.losePower(node));
    assertThat(keys()).containsExactly("synced");
    assertThat(disks.evidence(node).bytesLost()).isPositive();
  }

  @Test
  void a_torn_tail_is_cut_off_and_can_be_written_over() throws Exception {
    for (long seed = 1; seed <= 10; seed++) {
      long before = seed;
      losePowerDuringASync(() -> disks.tear(node, before));
      var torn = Files.size(data.resolve(RecordLog.FILE));
      var kept = keys();
      assertThat(kept).as("seed %s", seed).contains("synced").hasSizeLessThanOrEqualTo(UNSYNCED);
      for (int i = 0; i < kept.size() - 1; i++) {
        assertThat(kept).as("seed %s", seed).contains("unsynced" + i);
      }
      assertThat(Files.size(data.resolve(RecordLog.FILE))).isLessThanOrEqualTo(torn);
      try (var log = RecordLog.open(data)) {
        log.append("after", Map.of("value", 1L));
        log.force();
      }
      disks.losePower(node);
      kept.add("after");
      assertThat(keys()).as("seed %s", seed).isEqualTo(kept);
      Files.delete(data.resolve(RecordLog.FILE));
    }
    assertThat(disks.evidence(node).writesTorn()).isEqualTo(10);
  }

  @Test
  void unsynced_records_of_a_killed_process_are_durable_once_they_were_read() throws Exception {
    var whole = folder.resolve("whole");
    try (var log = RecordLog.open(whole)) {
      log.append("seen", Map.of("value", 1L));
      log.force();
    }
    keys();
    Files.write(data.resolve(RecordLog.FILE), Files.readAllBytes(whole.resolve(RecordLog.FILE)));
    assertThat(keys()).containsExactly("seen");
    disks.losePower(node);
    assertThat(keys()).containsExactly("seen");
  }
}
