import static dev.ordeal.harness.generator.Generators.invoke;
import static dev.ordeal.nemesis.Fault.kill;
import static dev.ordeal.nemesis.Targets.named;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.ordeal.checkers.Verdict;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.RpcClient;
import dev.ordeal.harness.cluster.simulated.SimulatedBackend;
import dev.ordeal.harness.cluster.simulated.SimulatedHost;
import dev.ordeal.harness.cluster.simulated.SimulatedNode;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.nemesis.Plan;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class AssertionsTest {
  private static final SimulatedBackend RING =
      SimulatedBackend.of(3, name -> new RingNode())
          .invariant(
              "at most one node holds the token",
              RingNode.class,
              nodes -> nodes.values().stream().filter(node -> node.holds).count() <= 1)
          .sometimes("a restarted node receives the token");

  @RegisterExtension static final OrdealExtension ORDEAL = OrdealExtension.on(RING);

  /** Clients only ping the nodes, so they cannot observe a second token. */
  private static final Workload PINGS =
      new Workload(
          "pings",
          RpcClient.connector(ofSeconds(1)),
          invoke("ping").repeat().stagger(ofMillis(50)),
          Generators.nothing(),
          "none",
          history -> Verdict.valid());

  /** Holds the token for 100 ms and passes it on. The bug: n1 creates a token at every start. */
  static final class RingNode implements SimulatedNode {
    private SimulatedHost host;
    private boolean restarted;
    private boolean holds;

    @Override
    public void start(SimulatedHost newHost) {
      host = newHost;
      restarted = host.now() > 0;
      if (host.name().equals("n1")) {
        hold();
      }
    }

    @Override
    public void receive(String sender, Map<String, Object> message) {
      if (message.get("type").equals("token")) {
        host.always(!holds, "a node receives the token only if it has none");
        host.sometimes(restarted, "a restarted node receives the token");
        hold();
      } else {
        host.send(sender, Map.of("type", "ok", "in_reply_to", message.get("msg_id")));
      }
    }

    private void hold() {
      holds = true;
      host.after(ofMillis(100), this::pass);
    }

    private void pass() {
      holds = false;
      var ring = host.nodes();
      host.send(ring.get((ring.indexOf(host.name()) + 1) % ring.size()), Map.of("type", "token"));
    }
  }

  @Test
  void one_token_circulates_without_faults(Trial trial) {
    trial.faults(Plan.calm()).workload(PINGS).run().assertValid();
  }

  @Test
  void a_restart_creates_a_second_token(Trial trial) {
    var restarts = kill(named("n1")).every(ofMillis(500)).lasting(ofMillis(10));
    trial.workload(PINGS).faults(restarts).run().assertAnomaly("failed-assertion");
  }
}
