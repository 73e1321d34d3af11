package dev.ordeal.harness.cluster.containers;

import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.ClockConformance;
import dev.ordeal.harness.cluster.Clocks;
import dev.ordeal.harness.cluster.ClusterDriver;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.ReusedCluster;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.testnode.TestNodeCommand;
import dev.ordeal.harness.internal.clock.NeedsFaketime;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.utility.MountableFile;

/** Runs the clock conformance tests on the container backend. */
@NeedsEngine
@NeedsFaketime
@Tag("ci")
class ContainerClocksIT extends ClockConformance {
  private static final ReusedCluster STANDING =
      new ReusedCluster(TestNodes.backend(2).withClocks());

  @Override
  protected Backend backend(int nodes) {
    return TestNodes.backend(nodes).withClocks();
  }

  @Override
  protected Optional<ReusedCluster> standing() {
    return Optional.of(STANDING);
  }

  @Test
  void a_container_that_drops_root_starts_and_sees_its_clock(@TempDir Path folder)
      throws Exception {
    var backend =
        ContainerBackend.of(1, place -> droppingRoot())
            .command(TestNodeCommand::withClass)
            .data("/dev/shm")
            .withClocks();
    try (var dropped = backend.open(new Site(7, folder, folder.resolve("data")))) {
      var node = dropped.nodes().get(0);
      var itsClocks = dropped.capability(Clocks.class).orElseThrow();
      var itsProcesses = dropped.capability(Processes.class).orElseThrow();
      var _ = itsClocks.bump(node, Duration.ofHours(1));
      itsProcesses.kill(node);
      itsProcesses.start(node);

      new ClusterDriver(dropped)
          .eventually(
              "its clock is an hour ahead",
              () -> itsClocks.skew(node).filter(is -> is.skew().toMinutes() >= 59).isPresent());
    }
  }

  /** Like gosu, chroot changes the user and then replaces itself; it needs only the C library. */
  private static GenericContainer<?> droppingRoot() {
    GenericContainer<?> container = new GenericContainer<>(TestNodes.IMAGE.build());
    container.withCopyFileToContainer(MountableFile.forHostPath("/usr/sbin/chroot"), "/chroot");
    container.withCreateContainerCmdModifier(command ->
        command.withEntrypoint(
            "/chroot", "--userspec=65534:65534", "/", "java", "-Xmx64m", "-cp", "/app/*"));
    return container;
  }

  @AfterAll
  static void closeReusedCluster() {
    STANDING.close();
  }
}
