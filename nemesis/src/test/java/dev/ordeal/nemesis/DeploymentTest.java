package dev.ordeal.nemesis;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests rolling deployments of processes. */
@Tag("ci")
class DeploymentTest {
  @TempDir private Path folder;

  Service program(String version) {
    return Service.java("app", VersionedNode.class)
        .arguments("${host}", "${port}", "${data}", version);
  }

  Cluster open(Service app) throws IOException {
    return Stack.of(app).open(new Site(7, folder, folder.resolve("data")));
  }

  static String journal(Node node) throws IOException {
    try (var socket = new Socket(node.address().getAddress(), node.address().getPort())) {
      socket.setSoTimeout(30_000);
      var in = new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8);
      return new BufferedReader(in).readLine();
    }
  }

  static String inject(String text, Cluster cluster) throws Exception {
    Fault fault = Plan.parse(text).faults().get(0);
    var nemesis = RealFaults.nemesis(fault);
    nemesis.requireSupport(cluster);
    return String.valueOf(Testbed.inject(nemesis, fault, 0, cluster));
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs signals")
  void each_replica_drains_or_is_killed_and_keeps_its_data_in_the_next_version() throws Exception {
    try (var cluster = open(program("v1").replicas(2).version("v2", program("stubborn")))) {
      assertThat(inject("deploy app 30 s v2", cluster))
          .contains("bit=true")
          .doesNotContain("killed");
      assertThat(inject("deploy app-2 200 ms initial", cluster))
          .contains("bit=true", "app-2 was killed after 200 ms");

      assertThat(journal(cluster.nodes().get(0))).isEqualTo("v1 drained stubborn");
      assertThat(journal(cluster.nodes().get(1))).isEqualTo("v1 drained stubborn v1");
      assertThatThrownBy(() -> inject("deploy app 1 s v3", cluster))
          .isInstanceOf(SetupFailure.class)
          .hasMessageContainingAll("v3", "[v2]", "Service.version");
    }
  }

  @Test
  void the_text_has_the_default_grace_period() {
    assertThat(Fault.deploy(Targets.named("app")).words()).isEqualTo("deploy app 30 s");
    assertThat(Plan.parse("deploy app 5 s v2").faults())
        .containsExactly(Fault.deploy(Targets.named("app"), ofSeconds(5), "v2"));
  }
}
