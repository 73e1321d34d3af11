package dev.ordeal.nemesis;

import static dev.ordeal.nemesis.DeploymentTest.inject;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests the failover that moves a host name. {@code ReadOnlyFailoverIT} tests the other. */
@EnabledOnOs(OS.LINUX)
@Tag("ci")
class FailoverTest {
  @TempDir private Path folder;

  Service app() {
    return Service.java("app", CallingNode.class);
  }

  private Cluster open() throws IOException {
    var db =
        Service.java("db", EchoNode.class)
            .arguments("${address}", "${data}")
            .port(7000)
            .withHostName();
    var app = app().arguments("${host}", "${port}", "${db.host}", "${db.port}").dependsOn(db);
    return Stack.of(app).open(new Site(7, folder, folder.resolve("data")));
  }

  private static String calls(Cluster cluster) throws IOException {
    var address = cluster.nodes().get(1).address();
    try (var socket = new Socket(address.getAddress(), address.getPort())) {
      socket.setSoTimeout(60_000);
      socket.getOutputStream().write('?');
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Test
  void a_cached_address_is_gone_for_good_and_the_name_works() throws Exception {
    try (var cluster = open()) {
      assertThat(calls(cluster)).isEqualTo("cached=true named=true");
      for (int failover = 0; failover < 2; failover++) {
        assertThat(inject("failover db gone", cluster)).contains("bit=true", "rest->db={db=[app]}");
        assertThat(calls(cluster)).isEqualTo("cached=false named=true");
      }
    }
  }

  @Test
  void a_name_that_is_not_used_is_not_confirmed() throws Exception {
    try (var cluster = open()) {
      assertThat(inject("failover db gone", cluster))
          .contains("bit=false", "nothing has connected");
      assertThatThrownBy(() -> inject("failover app gone", cluster))
          .isInstanceOf(SetupFailure.class)
          .hasMessageContaining(
              "cannot imitate a failover that moves app to another address: no service connects to"
                  + " app by a host name. If the caller is a Java process on Linux, declare app"
                  + " with .withHostName().");
      assertThatThrownBy(() -> inject("failover db read-only", cluster))
          .isInstanceOf(SetupFailure.class)
          .hasMessageContaining(
              "cannot imitate a failover that makes the connections to db read-only: db is not"
                  + " known to be PostgreSQL");
    }
  }
}
