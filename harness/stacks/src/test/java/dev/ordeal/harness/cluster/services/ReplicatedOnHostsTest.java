package dev.ordeal.harness.cluster.services;

import static dev.ordeal.testing.TestHosts.H1;
import static dev.ordeal.testing.TestHosts.H2;
import static dev.ordeal.testing.TestHosts.H3;
import static dev.ordeal.testing.TestHosts.OUTSIDER;
import static dev.ordeal.testing.TestHosts.reachable;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.cluster.Grudge;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.processes.SshHosts;
import dev.ordeal.testing.TestHosts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the replicated built-in servers are closed to other machines. */
@EnabledIf(value = TestHosts.ARE_UP, disabledReason = TestHosts.MISSING)
@Tag("ci")
class ReplicatedOnHostsTest {
  private static final List<String> HOSTS = List.of(H1, H2, H3);

  /** Prints the addresses on which the processes in a folder listen. */
  private static final String LISTENERS =
      """
      ss -Hltnp | while read -r _ _ _ address _ users; do
        pid=${users#*pid=}
        if [[ $(readlink /proc/${pid%%%%,*}/cwd) == *%s* ]]; then echo "$address"; fi
      done
      """;

  @TempDir private Path folder;

  @Test
  void an_outsider_cannot_connect_to_postgres() throws IOException {
    assertClosed(Service.postgres("db").replicated(), 2);
  }

  @Test
  void an_outsider_cannot_connect_to_redis_or_its_sentinels() throws IOException {
    assertClosed(Service.redis("db").replicated(), 6);
  }

  @Test
  void an_outsider_cannot_connect_to_redis_shards_or_their_bus() throws IOException {
    assertClosed(Service.redis("db").replicated(Replication.SHARDED), 18);
  }

  private void assertClosed(Service server, int ports) throws IOException {
    var stack = Stack.of(server).on(SshHosts.of(H1, H2, H3).config(TestHosts.CONFIG));
    try (var cluster = Callers.open(stack, folder)) {
      var addresses = new ArrayList<String>();
      var sides = List.of(new ArrayList<String>(), new ArrayList<String>());
      for (int i = 0; i < cluster.nodes().size(); i++) {
        Node node = cluster.nodes().get(i);
        String host = HOSTS.get(i % HOSTS.size());
        addresses.addAll(TestHosts.asRoot(host, LISTENERS.formatted(node.fill("${data}"))));
        sides.get(host.equals(H1) ? 0 : 1).add(node.name());
      }
      var network = cluster.capability(Network.class).orElseThrow();
      assertThat(addresses).hasSize(ports);
      assertThat(reachable(OUTSIDER, addresses)).isEmpty();

      network.cut(Grudge.between(List.copyOf(sides)), Network.Cut.BLACKHOLE);
      assertThat(reachable(OUTSIDER, addresses)).isEmpty();

      network.heal();
      assertThat(reachable(OUTSIDER, addresses)).isEmpty();
      assertThat(reachable(H2, addresses)).hasSize(ports);
    }
  }
}
