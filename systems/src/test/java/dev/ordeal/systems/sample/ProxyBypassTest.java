package dev.ordeal.systems.sample;

import static dev.ordeal.harness.generator.Generators.eachProcess;
import static dev.ordeal.harness.generator.Generators.forEach;
import static dev.ordeal.harness.generator.Generators.invoke;
import static dev.ordeal.harness.generator.Generators.mix;
import static dev.ordeal.nemesis.Fault.partition;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.ordeal.checkers.Checkers;
import dev.ordeal.harness.FaultPlan;
import dev.ordeal.harness.InconclusiveError;
import dev.ordeal.harness.Nemesis;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.CustomFault;
import dev.ordeal.harness.cluster.Grudge;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.cluster.Probes;
import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Shape;
import dev.ordeal.nemesis.Targets;
import dev.ordeal.systems.RealNodes;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests partitions of a system whose nodes use the proxy addresses that they are given, and checks
 * that the run is inconclusive when some nodes bypass the proxies.
 */
@Tag("ci")
class ProxyBypassTest {
  static final Workload REGISTER =
      new Workload(
          "register",
          ProxyBypassTest::connect,
          mix(invoke("read").repeat(), forEach(number -> Op.invoke("write", number)))
              .stagger(ofMillis(5)),
          eachProcess(invoke("read")),
          "linearizable-register",
          Checkers.named("linearizable-register").orElseThrow());

  @RegisterExtension static final OrdealExtension ORDEAL = OrdealExtension.on(nodes(Set.of()));

  /**
   * Returns a cluster in which the nodes in {@code past} connect to n1 directly and the others
   * connect through the proxy.
   */
  static ProcessBackend nodes(Set<String> past) {
    var first = new AtomicReference<HostPort>();
    return ProcessBackend.of(
        3,
        JavaCommand.of(MyRegisterNode.class)
            .arguments(place -> {
              if (place.name().equals("n1")) {
                first.set(place.listen());
              }
              return arguments(place, past, String.valueOf(first.get()));
            }));
  }

  static List<String> arguments(NodePlace place, Set<String> past, String own) {
    var first =
        place.name().equals("n1")
            ? ""
            : past.contains(place.name()) ? own : String.valueOf(place.peers().get("n1"));
    return List.of(place.listen().toString(), first);
  }

  private static Client connect(Node node) throws IOException {
    var socket = new Socket(node.address().getAddress(), node.address().getPort());
    socket.setSoTimeout(1_000);
    var in = MyRegisterNode.reader(socket);
    var out = MyRegisterNode.writer(socket);
    return Client.on("read", op -> op.ok(request(in, out, "read")))
        .on("write", op -> op.ok(request(in, out, "write " + op.value())))
        .closing(socket);
  }

  /** Sends a request and returns the register's value, or null if it has never been written. */
  private static @Nullable Long request(BufferedReader in, PrintWriter out, String question)
      throws IOException {
    out.println(question);
    String response = in.readLine();
    if (response == null) {
      throw new EOFException("the node hung up");
    }
    return response.isEmpty() ? null : Long.valueOf(response);
  }

  static Trial partitioned(Trial trial, Fault fault) {
    return trial.workload(REGISTER).faults(fault.every(ofSeconds(2))).time(ofSeconds(5));
  }

  @Test
  void a_system_that_uses_its_links_is_valid(Trial trial) {
    RealNodes.assertValid(partitioned(trial, partition(Shape.HALVES)));
  }

  @Test
  void a_system_that_bypasses_its_links_is_reported_and_never_valid(Trial trial) {
    var halves = partitioned(trial, partition(Shape.HALVES));
    assertThat(message(halves.on(nodes(Set.of("n2", "n3")))))
        .contains("n2 never used its address for n1: does it read place.peers()?");
  }

  @Test
  void a_single_node_that_bypasses_its_links_is_named(Trial trial) {
    var halves = partitioned(trial, partition(Shape.HALVES));
    assertThat(message(halves.on(nodes(Set.of("n3")))))
        .containsPattern("Direct connections bypassed .* n3 to port \\d+ of n1");
  }

  @Test
  void a_bypass_of_a_custom_fault_is_found(Trial trial) {
    var link = new Grudge.Link("n2", "n1");
    var cut = Grudge.oneWay(List.of("n2"), List.of("n1"));
    CustomFault.Injection injection =
        (node, cluster) ->
            cluster.capability(Network.class).orElseThrow().cut(cut, Network.Cut.BLACKHOLE)::lift;
    CustomFault.Probe probe =
        (node, cluster) -> {
          var replies = cluster.capability(Probes.class).orElseThrow().links(List.of(link), 1);
          return replies.get(link).answer() != Probes.Answer.ANSWERED;
        };
    var split = CustomFault.of("split", injection, probe);
    var backend = nodes(Set.of("n2")).withFault(split);

    var run = partitioned(trial, Fault.custom(split, Targets.one())).on(backend).run();

    assertThatThrownBy(run::assertValid)
        .isInstanceOf(InconclusiveError.class)
        .hasMessageFindingMatch("link-(bypassed|unverified):nodes");
  }

  /** A user's nemesis that cuts a link that is in use, and then one that is not. */
  private record TwoCuts() implements FaultPlan, Nemesis {
    @Override
    public String text() {
      return "two cuts";
    }

    @Override
    public Nemesis nemesis() {
      return this;
    }

    @Override
    public Generator schedule() {
      return Generators.sequence(
          Generators.sleep(ofMillis(500)),
          Generators.invoke("cut-n1"),
          Generators.invoke("cut-n3"),
          Generators.sleep(ofMillis(200)),
          Generators.invoke("join"));
    }

    @Override
    public Map<String, String> kinds() {
      return Map.of("cut-n1", "join", "cut-n3", "join");
    }

    @Override
    public Set<String> fs() {
      return Set.of("cut-n1", "cut-n3", "join");
    }

    @Override
    public Object invoke(Op op, Cluster cluster) {
      if (op.f().equals("join")) {
        heal(cluster);
      } else {
        var cut = Grudge.oneWay(List.of(op.f().substring("cut-".length())), List.of("n2"));
        cluster.capability(Network.class).orElseThrow().cut(cut, Network.Cut.BLACKHOLE);
      }
      return Map.of("bit", true);
    }

    @Override
    public void heal(Cluster cluster) {
      cluster.capability(Network.class).orElseThrow().heal();
    }
  }

  @Test
  void a_cut_of_a_used_link_is_no_evidence_for_that_of_an_unused_one(Trial trial) {
    var run = trial.workload(REGISTER).faults(new TwoCuts()).time(ofSeconds(1)).run();

    assertThatThrownBy(run::assertValid).hasMessageContainingAll("n2->n3", "link-unverified:nodes");
  }

  /** Runs the trial and returns the start of its failure message, up to the hint, on one line. */
  static String message(Trial trial) {
    var run = trial.run();
    var screen = catchThrowableOfType(InconclusiveError.class, run::assertValid).getMessage();
    var missing = screen.substring(0, screen.indexOf("hint: "));
    assertThat(missing).contains("INCONCLUSIVE").containsPattern("^[^\n]*\n  missing: ");
    return missing.replaceAll("\\s+", " ");
  }

  @Test
  void a_plan_can_declare_that_no_traffic_is_expected(Trial trial) {
    var intended = partition(Shape.HALVES).withoutTraffic();
    RealNodes.assertValid(partitioned(trial, intended).on(nodes(Set.of("n2", "n3"))));
  }
}
