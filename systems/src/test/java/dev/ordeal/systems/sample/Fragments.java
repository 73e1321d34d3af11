package dev.ordeal.systems.sample;

import static dev.ordeal.checkers.Phase.BEFORE;
import static dev.ordeal.checkers.Phase.DURING;
import static dev.ordeal.checkers.Phase.during;
import static dev.ordeal.nemesis.Fault.kill;
import static dev.ordeal.nemesis.Fault.partition;
import static dev.ordeal.nemesis.Targets.machine;
import static dev.ordeal.nemesis.Targets.one;
import static eu.rekawek.toxiproxy.model.ToxicDirection.DOWNSTREAM;
import static java.time.Duration.ofSeconds;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.linearizable.Linearizable;
import dev.ordeal.checkers.models.Register;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Seeds;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.ClientProgram;
import dev.ordeal.harness.client.Outcomes;
import dev.ordeal.harness.client.Wording;
import dev.ordeal.harness.client.http.Http;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.containers.ContainerBackend;
import dev.ordeal.harness.cluster.containers.Swarm;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import dev.ordeal.harness.cluster.running.RunningBackend;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.nemesis.Shape;
import dev.ordeal.toxiproxy.junit.ToxiproxyExtension;
import dev.ordeal.workloads.Clients;
import dev.ordeal.workloads.Locks;
import eu.rekawek.toxiproxy.Proxy;
import eu.rekawek.toxiproxy.ToxiproxyClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Holds the manual's code fragments, grouped by page, so that they are compiled. {@link ReadmeTest}
 * checks that the pages match them. The surrounding declarations stand in for the reader's own
 * code.
 */
final class Fragments {
  private Fragments() {}

  static final class Trials {
    Run claims(Trial trial, Workload LOCK) {
      return trial
          .workload(LOCK)
          .faults(kill(one()).every(ofSeconds(5)))
          .run()
          .assertValid()
          .recoversWithin(ofSeconds(5));
    }

    Workload expectations(Workload workload) {
      return workload
          .expects("read", DURING)
          .expects("write", BEFORE, during("kill"))
          .expectsNothingOf("steal");
    }

    void seeds(Trial trial) {
      Seeds.configured(1).attempts(3).assertAnomaly(trial, "lost-update");
      Seeds.configured().assertValid(trial);
      Seeds.configured().assertAnomaly(trial, "stale-token-write");
      Seeds.of("1-20").assertAnomaly(trial, "lost-update", 0.95);
      Seeds.configured().assertAnomaly(trial, Set.of("lost-increment", "repeated-increment"), 1);
    }
  }

  static final class Faults {
    Trial plan(Trial trial) {
      return trial.faults(kill(one()).every(ofSeconds(5)).lasting(ofSeconds(1)));
    }
  }

  static final class Machines {
    static final String IMAGE = "my/server:1.2";

    Backend spread() {
      return ContainerBackend.of(15, "my/server:1.2").on(Swarm.of("rack"));
    }

    Backend placed() {
      return ContainerBackend.of(3, IMAGE)
          .on(Swarm.of("rack").where("node.labels.disk == ssd").apart());
    }

    Trial faults(Trial trial) {
      return trial.faults(
          Plan.together(
              partition(Shape.ISOLATE_MACHINE).every(ofSeconds(6)).lasting(ofSeconds(2)),
              kill(machine()).every(ofSeconds(15)).lasting(ofSeconds(1))));
    }

    Backend configured(ProcessBackend backend) {
      return backend.machine("a", "n1", "n3", "n5").machine("b", "n2", "n4");
    }
  }

  abstract static class Backends {
    interface Redis {
      boolean enrol(Node node);

      Optional<Node> primary(List<Node> nodes);
    }

    interface Server {
      int port();

      void start();

      void stop();
    }

    abstract List<String> command(NodePlace place);

    Service localServers(Service app) {
      return app.dependsOn(Service.mysql("db"), Service.mongodb("mongo"), Service.rabbitmq("mq"))
          .environment("DB_URL", "jdbc:mysql://${db.address}/test?user=root")
          .environment("MONGO_URL", "mongodb://${mongo.address}/test")
          .environment("AMQP_URL", "amqp://guest:guest@${mq.address}");
    }

    Service initialData() {
      return Service.process("app", "json-server", "--host=${host}", "--port=${port}", "db.json")
          .initialFile("db.json", "{\"posts\": []}");
    }

    Backend place() {
      return ProcessBackend.of(
              5, "my-server", "--listen=${address}", "--peers=${addresses}", "--data=${data}")
          .file("my.conf", "id=${number}\nleader=${n1.address}\n");
    }

    Backend containers(Redis redis) {
      return ContainerBackend.of(2, "redis:7")
          .port(6379)
          .command(this::command)
          .readyWhen(redis::enrol)
          .leader(redis::primary)
          .probe(Question.redis());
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

  abstract static class SharedObjects {
    interface Redisson {
      Lock getLock(String name);
    }

    abstract Redisson redisson(Node node);

    Workload locks = Locks.exclusive(node -> Clients.lock(redisson(node).getLock("lock")));
  }

  static final class LockUser {
    static Lock connect(String address) {
      throw new UnsupportedOperationException(address);
    }

    public static void main(String[] arguments) throws IOException {
      ClientProgram.serve(arguments[0], Clients.lock(connect(arguments[1])));
    }
  }

  static final class ClientParts {
    static final class QuotaException extends Exception {
      private static final long serialVersionUID = 1;
    }

    record ShopClient(InetSocketAddress address) implements AutoCloseable {
      long stock() {
        return 0;
      }

      Object order(Object item) throws QuotaException {
        throw new QuotaException();
      }

      @Override
      public void close() {}
    }

    static final Outcomes OUTCOMES =
        Outcomes.standard().within(ofSeconds(2)).fail(QuotaException.class).reads("stock");

    Client.Connector connector =
        OUTCOMES.connector(
            node -> {
              var shop = new ShopClient(node.address());
              return Client.on("stock", op -> op.ok(shop.stock()))
                  .on("order", op -> op.ok(shop.order(op.value())))
                  .closing(shop);
            });

    void http() {
      Client.Connector connector =
          Http.within(ofSeconds(1))
              .connector(
                  http ->
                      Client.on("read", op -> http.get("/counter").complete(op))
                          .on("add", op -> http.post("/counter").json(op.value()).complete(op)));
    }

    final class Shelf implements Wording {
      public Map<String, Object> request(Op op) {
        return Map.of("type", "put", "item", op.value());
      }

      public Object output(Op op, Map<String, Object> response) {
        return response.get("version");
      }
    }
  }

  static final class CustomWorkloads {
    void checker() {
      Checker atMostTenFailures =
          history -> {
            var failed =
                history.clientOps().filter(op -> op.type() == Op.Type.FAIL).limit(11).toList();
            return failed.size() > 10
                ? Verdict.of(List.of(new Anomaly("too-many-failures", "11 calls failed", failed)))
                : Verdict.valid();
          };
    }
  }

  static final class Checkers {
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

    /**
     * A value that never decreases: {@code raise v} raises it to at least v, and {@code read}
     * returns it.
     */
    record HighWaterMark() implements Model<Long> {
      @Override
      public String name() {
        return "high-water-mark";
      }

      @Override
      public Long initial() {
        return 0L;
      }

      @Override
      public Step<Long> step(Long mark, Call call) {
        return switch (call.f()) {
          case "raise" -> Step.to(Math.max(mark, (Long) call.input()));
          case "read" ->
              !call.seen() || mark.equals(call.output())
                  ? Step.to(mark)
                  : Step.illegal(
                      "stale-read", call.output() + " is read where the mark stands at " + mark);
          default -> Step.unknown(call);
        };
      }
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
