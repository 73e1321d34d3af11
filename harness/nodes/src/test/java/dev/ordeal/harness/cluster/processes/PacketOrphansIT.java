package dev.ordeal.harness.cluster.processes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.internal.OwnerJvm;
import dev.ordeal.harness.internal.platform.Platform;
import dev.ordeal.harness.internal.platform.Privilege;
import dev.ordeal.harness.internal.reaper.ProcessIdentity;
import java.io.IOException;
import java.net.NetworkInterface;
import java.nio.file.Path;
import java.time.Duration;
import java.util.TreeSet;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the network interfaces of a cluster with packet filtering are removed when its JVM is
 * killed.
 */
@Tag("ci")
class PacketOrphansIT {

  @BeforeAll
  static void require() {
    ProcessPacketsTest.require();
  }

  private static TreeSet<String> links() throws IOException {
    var links = new TreeSet<String>();
    NetworkInterface.networkInterfaces()
        .map(NetworkInterface::getName)
        .filter(name -> name.startsWith("ordeal"))
        .forEach(links::add);
    return links;
  }

  @Test
  void nothing_is_left_of_it_when_its_jvm_is_killed(@TempDir Path folder) throws Exception {
    var before = links();
    var command = OwnerJvm.command(ClusterOwner.class, folder.toString(), "packets");
    var owner =
        new ProcessBuilder(command).redirectError(folder.resolve("owner.log").toFile()).start();
    try {
      assertThat(owner.inputReader().readLine()).matches("[0-9 ]+");
      var its = links();
      its.removeAll(before);
      var helpers = owner.descendants().map(ProcessIdentity::of).toList();
      assertThat(helpers).as("the nodes, and the shells in their namespaces").hasSizeGreaterThan(3);
      // In a user namespace, the host gets no interface.
      assertThat(its.isEmpty()).isNotEqualTo(Platform.current().has(Privilege.NET_ADMIN));
      owner.destroyForcibly().waitFor();
      Awaitility.await()
          .atMost(Duration.ofSeconds(60))
          .untilAsserted(() -> {
            assertThat(links()).noneMatch(its::contains);
            assertThat(helpers).noneMatch(ProcessIdentity::isAlive);
          });
    } finally {
      owner.destroyForcibly();
    }
  }
}
