package dev.ordeal.systems.sample;

import static dev.ordeal.harness.generator.Generators.eachProcess;
import static dev.ordeal.harness.generator.Generators.forEach;
import static dev.ordeal.harness.generator.Generators.invoke;
import static dev.ordeal.harness.generator.Generators.mix;
import static dev.ordeal.harness.generator.Generators.sequence;
import static dev.ordeal.harness.generator.Generators.sleep;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Checkers;
import dev.ordeal.checkers.Gap;
import dev.ordeal.harness.FaultPlan;
import dev.ordeal.harness.Nemesis;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Grudge;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.running.RunningBackend;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.systems.RealNodes;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests faults on the links of clients whose health checks always cross the proxy. */
@Tag("ci")
class HealthCheckBypassTest {
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final AtomicReference<String> register = new AtomicReference<>("");
  private final ServerSocket proxied = listen();

  /** Serves the same register at an address that Ordeal does not know. */
  private final ServerSocket other = listen();

  HealthCheckBypassTest() throws IOException {}

  private ServerSocket listen() throws IOException {
    var listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    threads.execute(() -> {
      try {
        while (true) {
          Socket connection = listener.accept();
          threads.execute(() -> serve(connection));
        }
      } catch (IOException closed) {
        // The test has ended.
      }
    });
    return listener;
  }

  private void serve(Socket connection) {
    try (connection) {
      var in = MyRegisterNode.reader(connection);
      var out = MyRegisterNode.writer(connection);
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        if (line.startsWith("write ")) {
          register.set(line.substring("write ".length()));
        }
        out.println(register.get());
      }
    } catch (IOException gone) {
      // A fault has ended the connection.
    }
  }

  @AfterEach
  void stop() throws IOException {
    proxied.close();
    other.close();
    threads.shutdown();
  }

  private static @Nullable Long request(InetSocketAddress to, String line) throws IOException {
    try (var socket = new Socket(to.getAddress(), to.getPort())) {
      socket.setSoTimeout(1_000);
      MyRegisterNode.writer(socket).println(line);
      String response = MyRegisterNode.reader(socket).readLine();
      if (response == null) {
        throw new EOFException("the node hung up");
      }
      return response.isEmpty() ? null : Long.valueOf(response);
    }
  }

  /** Retries once, and thus hides a lost response. */
  private static @Nullable Long read(InetSocketAddress to) throws IOException {
    try {
      return request(to, "read");
    } catch (IOException lost) {
      return request(to, "read");
    }
  }

  private static Client connect(Node node, InetSocketAddress to) {
    var checks = Executors.newSingleThreadScheduledExecutor();
    var _ = checks.scheduleWithFixedDelay(() -> check(node), 0, 50, MILLISECONDS);
    AutoCloseable stop = checks::shutdownNow;
    return Client.on("read", op -> op.ok(read(to)))
        .on(
            "write",
            op -> {
              request(to, "write " + op.value());
              return op.ok();
            })
        .closing(stop);
  }

  private static void check(Node node) {
    try {
      request(node.address(), "version");
    } catch (IOException unhealthy) {
      // The client sends its operations anyway.
    }
  }

  private Trial trial(boolean isBypassing, FaultPlan plan, int millisPerOperation) {
    var direct = new InetSocketAddress(other.getInetAddress(), other.getLocalPort());
    var workload =
        new Workload(
            "register",
            node -> connect(node, isBypassing ? direct : node.address()),
            mix(invoke("read").repeat(), forEach(number -> Op.invoke("write", number)))
                .stagger(ofMillis(millisPerOperation)),
            eachProcess(invoke("read")),
            "linearizable-register",
            Checkers.named("linearizable-register").orElseThrow());
    return Trial.named("health-check")
        .on(RunningBackend.at(direct.getHostString() + ":" + proxied.getLocalPort()))
        .workload(workload)
        .concurrency(2)
        .faults(plan)
        .time(ofSeconds(2));
  }

  /** A user's nemesis that delays the clients by too little for any operation to show it. */
  private record MildDelay() implements FaultPlan, Nemesis {
    @Override
    public String text() {
      return "mild delay";
    }

    @Override
    public Nemesis nemesis() {
      return this;
    }

    @Override
    public Generator schedule() {
      return sequence(
          sleep(ofMillis(300)),
          Generators.invoke("lag"),
          sleep(ofMillis(500)),
          Generators.invoke("unlag"));
    }

    @Override
    public Map<String, String> kinds() {
      return Map.of("lag", "unlag");
    }

    @Override
    public Set<String> fs() {
      return Set.of("lag", "unlag");
    }

    @Override
    public Object invoke(Op op, Cluster cluster) {
      if (op.f().equals("lag")) {
        var links = Grudge.between(List.of(List.of("n1"), List.of(Network.CLIENTS)));
        cluster.capability(Network.class).orElseThrow().slow(links, ofMillis(1), ofMillis(0));
      } else {
        heal(cluster);
      }
      return Map.of("bit", true);
    }

    @Override
    public void heal(Cluster cluster) {
      cluster.capability(Network.class).orElseThrow().heal();
    }
  }

  static Stream<FaultPlan> plans() {
    return Stream.of(
        Plan.parse("lose-responses clients 0.5, 1 s of every 9 s after 300 ms"), new MildDelay());
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("plans")
  void operations_that_go_to_another_address_are_not_tested(FaultPlan plan) {
    var run = trial(true, plan, 10).run();

    assertThat(run.verdict().evidence().causes())
        .extracting(Gap::code)
        .containsExactly("link-unmeasured:clients");
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("plans")
  void operations_that_use_the_proxy_need_not_show_the_fault(FaultPlan plan) {
    RealNodes.assertValid(trial(false, plan, 10));
  }

  @Test
  void a_cut_decides_if_the_operations_are_too_few_to_match() {
    RealNodes.assertValid(trial(false, new MildDelay(), 80).time(ofSeconds(1)));
  }
}
