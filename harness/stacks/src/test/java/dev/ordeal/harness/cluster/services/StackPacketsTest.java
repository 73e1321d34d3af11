package dev.ordeal.harness.cluster.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordeal.harness.cluster.containers.NeedsEngine;
import dev.ordeal.harness.cluster.processes.internal.PacketSupport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class StackPacketsTest {
  @TempDir private Path folder;

  @Test
  void processes_of_all_services_share_one_filtered_network() throws IOException {
    var problem = PacketSupport.problem();
    assumeTrue(problem.isEmpty(), problem::orElseThrow);
    var db = Callers.process("db");
    var app =
        Callers.process("app").replicas(2).dependsOn(db).environment("NEEDS", "${db.address}");
    var job = Service.process("a-job-with-a-long-name", "true").runsOnce();
    try (var cluster = Callers.open(Stack.of(app).packets().with(job), folder)) {
      Callers.assertFiltered(cluster);
      var node = Callers.node(cluster, "db");
      assertThat(node.fill("${advertised.address}")).isEqualTo(node.fill("${address}"));
    }
  }

  @Test
  void a_service_that_cannot_be_filtered_is_rejected_with_a_fix() {
    var stack = Stack.of(Service.process("app", "app"));
    Map.of(
            Service.running("pay", () -> "127.0.0.1:1"), "Run it as a process or container",
            Service.container("db", "postgres"), "Run all services in the same way",
            Service.process("api", "api").https(), "Remove https()",
            Service.process("cache", "cache").withHostName(), "Remove withHostName()",
            Service.postgres("db"), "only connections from loopback")
        .forEach((service, fix) -> {
          assertThatThrownBy(stack.with(service)::packets)
              .hasMessageContainingAll("cannot be used with " + service, fix);
          assertThatThrownBy(() -> stack.packets().with(service)).hasMessageContaining(fix);
        });
  }

  @Test
  @NeedsEngine
  void with_packets_containers_reach_each_other_directly_and_by_name() throws IOException {
    var db = Callers.container("db", 5432);
    var app =
        Callers.container("app", 8080).replicas(2).dependsOn(db).environment("NEEDS", "db:5432");
    try (var cluster = Callers.open(Stack.of(app).packets(), folder)) {
      Callers.assertFiltered(cluster);
    }
  }
}
