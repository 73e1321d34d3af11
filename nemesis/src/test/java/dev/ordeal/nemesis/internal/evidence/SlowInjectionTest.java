package dev.ordeal.nemesis.internal.evidence;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Probes;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.running.RunningBackend;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class SlowInjectionTest {
  private static final Set<Link> LINKS = Set.of(new Link("clients", "n1"));
  private static final ProbeResult PROBED = new ProbeResult(true, "refused");

  @Test
  void a_request_during_the_injection_confirms_a_fault_but_a_probe_does_not(@TempDir Path folder)
      throws Exception {
    var server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    server.start();
    try (Cluster cluster =
        RunningBackend.at("127.0.0.1:" + server.getAddress().getPort())
            .probe(Question.http("/"))
            .open(new Site(7, folder, folder.resolve("data")))) {
      var traffic = LinkTraffic.shortlyBefore(cluster, ofSeconds(60));
      cluster.capability(Probes.class).orElseThrow().links(List.copyOf(LINKS), 1, ofSeconds(20));
      traffic.afterInjection(LINKS);
      assertThat(traffic.check(PROBED, LINKS)).isEmpty();

      var proxy = cluster.nodes().get(0).address();
      URI.create("http://" + proxy.getHostString() + ":" + proxy.getPort())
          .toURL()
          .openStream()
          .close();
      traffic.afterInjection(LINKS);

      assertThat(traffic.check(PROBED, LINKS)).contains(PROBED);
    } finally {
      server.stop(0);
    }
  }
}
