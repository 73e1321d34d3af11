package dev.ordeal.systems.counter;

import dev.ordeal.systems.heartbeat.Heartbeat;
import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.service.KeyFields;
import dev.ordeal.systems.service.Request;
import dev.ordeal.systems.service.ServiceNode;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A naive fault-tolerant counter: the node that receives an {@code add} broadcasts it to all
 * replicas, and resends it to those that do not respond. A replica is excluded after several
 * consecutive missed responses, and readmitted after several consecutive responses.
 *
 * <p><b>Bugs:</b> a replica whose response was late or lost applies the addition twice. In
 * addition, a readmitted replica never receives the additions that it missed, so it diverges
 * permanently.
 *
 * <p>A node does make its own count durable before it responds.
 */
final class Broadcast extends ServiceNode {
  private final Settings settings;
  private final Map<String, PeerLiveness> standings = new HashMap<>();
  private final Map<Long, Change> open = new HashMap<>();
  private long lastId;

  /**
   * The failure detection settings of a node.
   *
   * @param heartbeat the interval at which excluded nodes are probed
   * @param timeout the response timeout
   * @param threshold the number of consecutive misses that exclude a node, and of consecutive
   *     responses that readmit it
   */
  record Settings(Duration heartbeat, Duration timeout, int threshold) {}

  /** An addition that not all replicas have acknowledged. */
  private record Change(Request request, Map<String, @Nullable Object> body, Set<String> silent) {}

  Broadcast(Settings settings) {
    this.settings = settings;
  }

  @Override
  protected void begin() {
    Heartbeat.others(host()).forEach(this::standing);
    Heartbeat.begin(host(), settings.heartbeat, this::lookForOthers);
    resumed();
  }

  private void lookForOthers() {
    standings.forEach((other, standing) -> {
      if (!standing.isReplica()) {
        host().send(other, Bodies.of("type", "look"));
      }
    });
  }

  @Override
  protected boolean serve(String type, Request request) {
    switch (type) {
      case "add" -> add(request);
      case "read" -> {
        long count = count(KeyFields.key(request.body()));
        storage().whenDurable(() -> request.answer(Bodies.of("type", "read_ok", "value", count)));
      }
      default -> {
        return false;
      }
    }
    return true;
  }

  private long count(String key) {
    return storage().read("count/" + key).map(saved -> Bodies.number(saved, "count")).orElse(0L);
  }

  private void count(Map<String, @Nullable Object> body) {
    String key = KeyFields.key(body);
    long sum = count(key) + Bodies.number(body, "amount");
    storage().write("count/" + key, Bodies.of("count", sum));
  }

  private void add(Request request) {
    count(request.body());
    long id = ++lastId;
    Map<String, @Nullable Object> body =
        Bodies.of(
            "type",
            "count",
            "id",
            id,
            "key",
            request.body().get("key"),
            "amount",
            request.body().get("amount"));
    var silent = new HashSet<>(standings.keySet());
    silent.removeIf(other -> !standing(other).isReplica());
    open.put(id, new Change(request, body, silent));
    sendAddition(id);
    host().after(settings.timeout, () -> sendAddition(id));
    host().after(settings.timeout.multipliedBy(2), () -> giveUp(id));
    endIfAcknowledged(id);
  }

  private PeerLiveness standing(String other) {
    return standings.computeIfAbsent(other, any -> new PeerLiveness(settings.threshold));
  }

  private void sendAddition(long id) {
    Change change = open.get(id);
    if (change != null) {
      List.copyOf(change.silent).forEach(other -> host().send(other, change.body));
    }
  }

  private void giveUp(long id) {
    Change change = open.get(id);
    if (change != null) {
      change.silent.forEach(other -> standing(other).note(false));
      change.silent.clear();
      endIfAcknowledged(id);
    }
  }

  private void endIfAcknowledged(long id) {
    Change change = open.get(id);
    if (change != null && change.silent.isEmpty()) {
      open.remove(id);
      storage().whenDurable(() -> change.request.answer(Bodies.of("type", "add_ok")));
    }
  }

  @Override
  protected void fromPeer(String src, Map<String, @Nullable Object> body) {
    switch (Bodies.type(body)) {
      case "look" -> host().send(src, Bodies.of("type", "here"));
      case "here" -> standing(src).note(true);
      case "count" -> {
        count(body);
        var counted = Bodies.of("type", "counted", "id", Bodies.number(body, "id"));
        storage().whenDurable(() -> host().send(src, counted));
      }
      default -> counted(src, Bodies.number(body, "id"));
    }
  }

  private void counted(String src, long id) {
    standing(src).note(true);
    Change change = open.get(id);
    if (change != null && change.silent.remove(src)) {
      endIfAcknowledged(id);
    }
  }

  @Override
  protected String vocabulary() {
    return "this counter supports add, read, role and ping";
  }

  @Override
  protected boolean isLeader() {
    return false;
  }
}
