package dev.ordeal.harness.trials;

import dev.ordeal.harness.cluster.simulated.SimulatedHost;
import dev.ordeal.harness.cluster.simulated.SimulatedNode;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A simulated node that rejects all requests for a fixed time after each restart. */
public final class StallingNode implements SimulatedNode {
  private final Duration stall;
  private @Nullable SimulatedHost host;
  private boolean serves;

  private StallingNode(Duration stall) {
    this.stall = stall;
  }

  /** Returns a factory of nodes that stall for this long after a restart. */
  public static Factory stalling(Duration stall) {
    return name -> new StallingNode(stall);
  }

  @Override
  public void start(SimulatedHost newHost) {
    host = newHost;
    serves = newHost.disk().read("started").isEmpty();
    if (serves) {
      newHost.disk().write("started", Map.of("once", true));
      newHost.disk().sync(() -> {});
    } else {
      var _ = newHost.after(stall, () -> serves = true);
    }
  }

  @Override
  public void receive(String src, Map<String, @Nullable Object> body) {
    Object id = body.getOrDefault("msg_id", 0L);
    Map<String, @Nullable Object> response =
        serves
            ? Map.of("type", body.get("type") + "_ok", "in_reply_to", id)
            : Map.of("type", "error", "code", 11L, "text", "warming up", "in_reply_to", id);
    java.util.Objects.requireNonNull(host).send(src, response);
  }
}
