import static dev.ordeal.nemesis.Fault.kill;
import static dev.ordeal.nemesis.Targets.one;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.RpcClient;
import dev.ordeal.harness.cluster.simulated.SimulatedBackend;
import dev.ordeal.harness.cluster.simulated.SimulatedHost;
import dev.ordeal.harness.cluster.simulated.SimulatedNode;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.workloads.Locks;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class SimulatedLockTest {
  @RegisterExtension
  static final OrdealExtension ORDEAL =
      OrdealExtension.on(SimulatedBackend.of(1, name -> new LockNode()));

  static final class LockNode implements SimulatedNode {
    private SimulatedHost host;
    private Object holder = "";

    @Override
    public void start(SimulatedHost newHost) {
      host = newHost;
    }

    @Override
    public void receive(String client, Map<String, Object> request) {
      boolean acquires = request.get("type").equals("acquire");
      var id = request.get("msg_id");
      if (holder.equals(acquires ? "" : request.get("owner"))) {
        holder = acquires ? request.get("owner") : "";
        host.send(client, Map.of("type", "ok", "in_reply_to", id));
      } else {
        host.send(client, Map.of("type", "error", "code", 22, "in_reply_to", id));
      }
    }
  }

  @Test
  void forgets_its_holder_when_it_is_killed(Trial trial) {
    var lock = Locks.exclusive(RpcClient.connector(ofSeconds(1)));
    var run = trial.workload(lock).faults(kill(one()).every(ofSeconds(2))).run();
    run.assertAnomaly("mutual-exclusion");
  }
}
