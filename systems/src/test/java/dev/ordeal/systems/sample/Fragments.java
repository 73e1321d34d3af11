package dev.ordeal.systems.sample;

import static dev.ordeal.checkers.Phase.BEFORE;
import static dev.ordeal.checkers.Phase.DURING;
import static dev.ordeal.checkers.Phase.during;
import static dev.ordeal.nemesis.Fault.kill;
import static dev.ordeal.nemesis.Targets.one;
import static eu.rekawek.toxiproxy.model.ToxicDirection.DOWNSTREAM;
import static java.time.Duration.ofSeconds;

import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.linearizable.Linearizable;
import dev.ordeal.checkers.models.Register;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.cluster.containers.ContainerBackend;
import dev.ordeal.harness.cluster.containers.Swarm;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import dev.ordeal.harness.cluster.running.RunningBackend;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.history.History;
import dev.ordeal.toxiproxy.junit.ToxiproxyExtension;
import eu.rekawek.toxiproxy.Proxy;
import eu.rekawek.toxiproxy.ToxiproxyClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Holds code fragments of the reference, grouped by page, so that they are compiled. {@link
 * ReadmeTest} checks that the pages match them. The surrounding declarations stand in for the
 * reader's own code.
 */
final class Fragments {

  static final class Trials {

    Workload expectations(Workload workload) {
      return workload
          .expects("read", DURING)
          .expects("write", BEFORE, during("kill"))
          .expectsNothingOf("steal");
    }
  }

  static final class Faults {
    Trial plan(Trial trial) {
      return trial.faults(kill(one()).every(ofSeconds(5)).lasting(ofSeconds(1)));
    }
  }

  static final class Machines {
    static final String IMAGE = "my/server:1.2";

    Backend placed() {
      return ContainerBackend.of(3, IMAGE)
          .on(Swarm.of("rack").where("node.labels.disk == ssd").apart());
    }

    Backend configured(ProcessBackend backend) {
      return backend.machine("a", "n1", "n3", "n5").machine("b", "n2", "n4");
    }
  }

  abstract static class Backends {

    interface Server {
      int port();

      void start();

      void stop();
    }

    abstract List<String> command(NodePlace place);

    Backend place() {
      return ProcessBackend.of(
              5, "my-server", "--listen=${address}", "--peers=${addresses}", "--data=${data}")
          .file("my.conf", "id=${number}\nleader=${n1.address}\n");
    }

    Backend running(Server server) {
      return RunningBackend.at(() -> "127.0.0.1:" + server.port())
          .kills(node -> server.stop(), node -> server.start());
    }

    Backend roles() {
      return ProcessBackend.of(6, this::command)
          .ports("peer")
          .role("sentinel", "n4", "n5", "n6")
          .clientsAt("n1", "n2", "n3");
    }
  }

  static final class Checkers {
    @SuppressWarnings("UnusedVariable") // The manual shows the declaration.
    void library() {
      History history =
          History.parse(
              """
              p1 invoke write 1
              p1 ok     write 1
              p2 invoke read
              p2 ok     read  nil
              """);
      Verdict verdict = Linearizable.of(new Register()).check(history);
    }
  }

  static final class Toxiproxy {
    @RegisterExtension static final ToxiproxyExtension TOXIPROXY = new ToxiproxyExtension();

    @Test
    void survives_a_slow_database(ToxiproxyClient client) throws IOException {
      Proxy proxy = client.createProxy("db", "127.0.0.1:0", "127.0.0.1:5432");
      proxy.toxics().latency("slow", DOWNSTREAM, 200);
      // connect to proxy.getListen()
    }
  }

  static Service versions() {
    Function<String, Service> shop =
        jar -> Service.java("app", Path.of(jar)).arguments("--server.port=${port}");
    var app = shop.apply("old/shop.jar").replicas(2).version("v2", shop.apply("target/shop.jar"));
    return app;
  }
}
