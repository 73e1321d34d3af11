package dev.ordeal.nemesis;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.NodeFault;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.timeline.FaultTrait;
import dev.ordeal.harness.FaultPlan;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.RpcClient;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.CustomFault;
import dev.ordeal.harness.cluster.ForwardingBackend;
import dev.ordeal.harness.cluster.Grudge;
import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Probes;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.Traffic;
import dev.ordeal.harness.cluster.simulated.SimulatedBackend;
import dev.ordeal.harness.cluster.simulated.SimulatedHost;
import dev.ordeal.harness.cluster.simulated.SimulatedNode;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.nemesis.explore.Counterexample;
import dev.ordeal.results.RunStore;
import dev.ordeal.results.run.Outcome;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that a custom fault is scheduled, confirmed, replayed and shrunk as a built-in one is. */
@Tag("ci")
class CustomFaultsTest {
  private static final CustomFault UNPLUG =
      CustomFault.of(
          "unplug",
          CustomFaultsTest::unplug,
          CustomFaultsTest::isDown,
          FaultTrait.ENDS_PROCESS,
          FaultTrait.KEEPS_DOWN);

  @TempDir private Path folder;

  private static AutoCloseable unplug(Node node, Cluster cluster) {
    var processes = cluster.capability(Processes.class).orElseThrow();
    processes.kill(node);
    return () -> processes.start(node);
  }

  private static boolean isDown(Node node, Cluster cluster) {
    return !cluster.capability(Processes.class).orElseThrow().alive(node);
  }

  /** Returns a trial that is invalid if n2 has restarted. */
  private Trial trial(CustomFault fault, FaultPlan plan) {
    var ping = Generators.invoke("ping");
    var workload =
        new Workload(
            "pings",
            RpcClient.connector(ofMillis(100)),
            ping.repeat().stagger(ofMillis(10)),
            Generators.eachProcess(ping),
            "none",
            history ->
                Verdict.of(
                    history.stream()
                        .filter(op ->
                            !op.isNemesis() && String.valueOf(op.value()).contains("n2 restarted"))
                        .limit(1)
                        .map(op -> Anomaly.of("restarted", "n2 has restarted", op))
                        .toList()));
    return Trial.named("custom")
        .on(SimulatedBackend.of(3, name -> new Uptime()).withFault(fault))
        .workload(workload)
        .faults(plan)
        .concurrency(3)
        .time(ofSeconds(3))
        .seed(7)
        .store(RunStore.at(folder).withoutReports())
        .quiet();
  }

  private static List<NodeFault.How> effects(Run run) {
    return NodeFault.of(run.history(), List.of("n1", "n2", "n3")).stream()
        .map(NodeFault::how)
        .toList();
  }

  @Test
  void it_is_mixed_with_built_in_faults_and_replayed_with_its_traits() {
    var unplug = Fault.custom(UNPLUG, Targets.named("n1"));
    var plan = Mix.of(1, unplug).or(1, Fault.pause(Targets.one())).every(ofMillis(300));
    assertThat(unplug.words()).isEqualTo("custom/unplug n1");

    var run = trial(UNPLUG, Plan.parse(plan.text())).run();
    var replay = trial(UNPLUG, Plan.parse(Plan.of(run.history()).text())).run();

    run.assertValid();
    replay.assertValid();
    assertThat(effects(replay))
        .isEqualTo(effects(run))
        .containsOnly(NodeFault.How.DOWN, NodeFault.How.STILL);
    assertThat(replay.verdict().evidence().faults()).containsOnlyKeys("custom/unplug", "pause");
  }

  static Stream<Arguments> reportedTraffic() {
    var link = new Link("n1", "n2");
    var busy = new BusyTraffic(Map.of(), Map.of());
    Traffic blind =
        (Traffic)
            SimulatedServices.proxy(
                Traffic.class,
                (self, method, args) ->
                    method.getName().equals("mayMissBypass") ? true : method.invoke(busy, args));
    return Stream.of(
        Arguments.of(Optional.of(busy), List.of()),
        Arguments.of(
            Optional.of(new DirectTraffic(Set.of(link), false)), List.of("link-bypassed:nodes")),
        Arguments.of(
            Optional.of(new DirectTraffic(Set.of(), false)), List.of("link-unverified:nodes")),
        Arguments.of(Optional.of(blind), List.of("link-unverified:nodes")),
        Arguments.of(Optional.empty(), List.of("link-unverified:nodes")));
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("reportedTraffic")
  void its_links_must_carry_the_traffic_on_a_backend_of_the_user(
      Optional<Traffic> traffic, List<String> findings) {
    var grudge = Grudge.oneWay(List.of("n1"), List.of("n2"));
    var split = cutting("split", grudge);
    var own = ownBackend(traffic).withFault(split);

    var run = trial(split, Plan.parse("custom/split n1, once for 1 s")).on(own).run();

    // The probe of a plan's fault itself reports links that had no traffic.
    var expected = new ArrayList<>(findings);
    if (traffic.filter(seen -> seen.ever().isEmpty()).isPresent()) {
      expected.remove("link-unverified:nodes");
      expected.add(0, "fault-unconfirmed:custom/split");
    }
    assertThat(run.verdict().evidence().causes()).extracting(Gap::code).isEqualTo(expected);
  }

  private static CustomFault cutting(String name, Grudge grudge) {
    return CustomFault.of(
        name,
        (node, cluster) ->
            cluster.capability(Network.class).orElseThrow().cut(grudge, Network.Cut.BLACKHOLE)
                ::lift,
        (node, cluster) ->
            cluster
                .capability(Probes.class)
                .orElseThrow()
                .links(grudge.links(), 1)
                .values()
                .stream()
                .anyMatch(reply -> reply.answer() != Probes.Answer.ANSWERED));
  }

  /** The nodes never send to each other. */
  @Test
  void each_needs_traffic_on_its_own_links() {
    var used = cutting("used", Grudge.oneWay(List.of("n1"), List.of("clients")));
    var unused = cutting("unused", Grudge.oneWay(List.of("n1"), List.of("n2")));
    var backend = SimulatedBackend.of(3, name -> new Uptime()).withFault(used).withFault(unused);
    var plan = Plan.parse("custom/used n1, once for 1 s; and custom/unused n1, once for 1 s");

    var run = trial(used, plan).on(backend).run();

    assertThat(run.verdict().evidence().causes())
        .singleElement()
        .satisfies(gap -> {
          assertThat(gap.code()).isEqualTo("fault-unconfirmed:custom/unused");
          assertThat(gap.text()).contains("did not use the links", "n2->n1");
        });
  }

  private static Backend ownBackend(Optional<Traffic> traffic) {
    return new ForwardingBackend(SimulatedBackend.of(3, name -> new Uptime())) {
      @Override
      protected Cluster stand(Cluster opened) {
        return new Lacking(opened, Map.of(Traffic.class, traffic));
      }
    };
  }

  private Run runOnOwnBackend(FaultPlan plan, Optional<Traffic> traffic) {
    return trial(UNPLUG, plan).on(ownBackend(traffic)).run();
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("reportedTraffic")
  void so_must_those_of_a_hand_written_nemesis(Optional<Traffic> traffic, List<String> findings) {
    for (String name : List.of("split", "partition")) {
      var plan = new HandWrittenSplit(name, Grudge.oneWay(List.of("n1"), List.of("n2")));

      var run = runOnOwnBackend(plan, traffic);

      assertThat(run.verdict().evidence().causes())
          .as(name)
          .extracting(Gap::code)
          .isEqualTo(findings);
    }
  }

  @Test
  void without_traffic_only_the_failures_of_clients_confirm_it() {
    var felt = new HandWrittenSplit("split", Grudge.oneWay(List.of("n1"), List.of("clients")));
    var unfelt = new HandWrittenSplit("split", Grudge.oneWay(List.of("n1"), List.of("n2")));

    runOnOwnBackend(felt, Optional.empty()).assertValid();
    assertThat(runOnOwnBackend(unfelt, Optional.empty()).verdict().evidence().gaps())
        .singleElement()
        .asString()
        .contains("disturbed n2->n1, but no traffic was observed");
  }

  @Test
  void a_hand_written_nemesis_gets_the_cluster_of_its_backend() {
    var plan =
        new HandWrittenSplit(
            "split",
            Grudge.oneWay(List.of("n1"), List.of("clients")),
            cluster ->
                Optional.of(cluster)
                    .filter(Lacking.class::isInstance)
                    .flatMap(own -> own.capability(Network.class))
                    .orElseThrow());

    runOnOwnBackend(plan, Optional.empty()).assertValid();
  }

  @Test
  void a_run_with_it_is_shrunk() {
    var run =
        trial(
                UNPLUG,
                Plan.parse("rolling custom/unplug all, every 600 ms; and pause one, every 1 s"))
            .run();

    var steps = Counterexample.shrink(run, ofSeconds(60)).plan().steps();

    assertThat(steps).extracting(step -> step.fault().words()).containsExactly("custom/unplug n2");
  }

  @Test
  void it_is_confirmed_only_by_a_change_that_its_probe_sees() {
    var plan = Plan.parse("custom/idle n1, once for 500 ms");
    CustomFault.Injection nothing = (node, cluster) -> () -> {};
    for (boolean always : List.of(false, true)) {
      var run = trial(CustomFault.of("idle", nothing, (node, cluster) -> always), plan).run();
      assertThat(run.outcome()).isEqualTo(Outcome.INCONCLUSIVE);
      assertThat(run.verdict().evidence().causes())
          .extracting(Gap::code)
          .containsExactly("fault-unconfirmed:custom/idle");
    }
    var looks = new AtomicInteger();
    var late = CustomFault.of("idle", nothing, (node, cluster) -> looks.incrementAndGet() == 3);
    trial(late, plan).run().assertValid();
  }

  @Test
  void one_that_the_backend_lacks_is_rejected_before_the_run() {
    assertThatThrownBy(() -> trial(UNPLUG, Plan.parse("custom/unpulg one")).run().assertValid())
        .hasMessageContainingAll("'unpulg'", "[unplug]", "withFault");
  }

  /** Tells its clients whether it has started after the trial began. */
  private static final class Uptime implements SimulatedNode {
    private @Nullable SimulatedHost host;
    private String state = "";

    @Override
    public void start(SimulatedHost newHost) {
      host = newHost;
      state = host.name() + (host.now() > 0 ? " restarted" : " is up");
    }

    @Override
    public void receive(String source, Map<String, @Nullable Object> body) {
      if (host != null) {
        host.send(
            source,
            Map.of("type", "ok", "state", state, "in_reply_to", body.getOrDefault("msg_id", 0L)));
      }
    }
  }
}
