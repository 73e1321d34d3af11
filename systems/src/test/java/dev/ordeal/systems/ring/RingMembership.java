package dev.ordeal.systems.ring;

import dev.ordeal.harness.client.Rpc;
import dev.ordeal.harness.cluster.Membership;
import dev.ordeal.harness.cluster.Node;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Tracks and changes the membership of a ring. It never blocks, so it also works in simulation:
 * each query returns the last known membership and polls all nodes again.
 *
 * <p>A leaving node counts as a member until the view without it has settled, because other nodes
 * may still need its data. The ring applies one change at a time, so each query also resends a
 * pending change to another node.
 */
final class RingMembership implements Membership {
  private static final Duration TIMEOUT = Duration.ofMillis(500);

  private final List<Node> nodes;

  /** The view that each node last reported. */
  private final Map<String, View> views = new TreeMap<>();

  /** The connection to each node with a pending query. */
  private final Map<String, Rpc> requested = new HashMap<>();

  /**
   * The most recently reported view. All nodes that know a version report the same members for it.
   */
  private View latest = new View(-1, Set.of(), false);

  private Set<String> members = new TreeSet<>();
  private long version = -1;

  /** The pending changes, oldest first: true to join, false to leave. */
  private final Map<String, Boolean> wanted = new LinkedHashMap<>();

  private final boolean hasty;
  private boolean isRequesting;
  private int turn;

  /** A node's view of the membership. */
  private record View(long version, Set<String> members, boolean settled) {}

  /** Creates a membership that initially contains all nodes. */
  RingMembership(List<Node> nodes) {
    this(nodes, false);
  }

  /**
   * Returns a membership that reports each change as complete immediately and retries it in the
   * background. In simulation, clients are stalled while the nemesis waits for a change, so changes
   * would otherwise never happen under load.
   */
  static RingMembership hasty(List<Node> nodes) {
    return new RingMembership(nodes, true);
  }

  private RingMembership(List<Node> nodes, boolean hasty) {
    this.nodes = List.copyOf(nodes);
    this.hasty = hasty;
    nodes.forEach(node -> members.add(node.name()));
  }

  @Override
  public synchronized Set<String> members() {
    reconcile();
    var reported = new TreeSet<>(members);
    if (hasty) {
      reported.addAll(wanted.keySet());
      reported.removeIf(node -> Boolean.FALSE.equals(wanted.get(node)));
    }
    return Set.copyOf(reported);
  }

  private void reconcile() {
    nodes.forEach(this::sendRequest);
    if (!isRequesting) {
      wanted.entrySet().stream().findFirst().ifPresent(this::demand);
    }
  }

  @Override
  public synchronized void join(Node node) {
    want(Map.entry(node.name(), true));
  }

  @Override
  public synchronized void leave(Node node) {
    want(Map.entry(node.name(), false));
  }

  @Override
  public synchronized Optional<Boolean> claims(Node node) {
    return Optional.ofNullable(views.get(node.name()))
        .filter(view -> !hasty)
        .map(view -> view.members.contains(node.name()));
  }

  private void want(Map.Entry<String, Boolean> change) {
    wanted.remove(change.getKey());
    wanted.put(change.getKey(), change.getValue());
    demand(change);
  }

  /** Sends a change request to the next node in turn; any node can accept it. */
  private void demand(Map.Entry<String, Boolean> change) {
    isRequesting = true;
    Node node = nodes.get(turn++ % nodes.size());
    String type = change.getValue() ? "join" : "leave";
    var response = call(node, Map.of("type", type, "node", change.getKey())).toCompletableFuture();
    if (response.isDone()) {
      // The cluster is closed.
      isRequesting = false;
    } else {
      var _ = response.whenComplete((a, b) -> again());
    }
  }

  private synchronized void again() {
    isRequesting = false;
    if (hasty && !wanted.isEmpty()) {
      reconcile();
    }
  }

  private void sendRequest(Node node) {
    if (!requested.containsKey(node.name())) {
      Rpc rpc = node.rpc();
      requested.put(node.name(), rpc);
      rpc.call(Map.of("type", "members"), TIMEOUT)
          .whenComplete(
              (response, failure) -> onResponse(node, rpc, failure == null ? response : null));
    }
  }

  private static CompletionStage<Map<String, @Nullable Object>> call(
      Node node, Map<String, @Nullable Object> body) {
    Rpc rpc = node.rpc();
    var response = rpc.call(body, TIMEOUT);
    return response.whenComplete((a, b) -> rpc.close());
  }

  private synchronized void onResponse(
      Node node, Rpc rpc, @Nullable Map<String, @Nullable Object> response) {
    rpc.close();
    requested.remove(node.name());
    if (response == null || !(response.get("version") instanceof Long itsVersion)) {
      views.remove(node.name());
      return;
    }
    boolean isSettled = Boolean.TRUE.equals(response.get("settled"));
    if (itsVersion != latest.version || isSettled != latest.settled) {
      Set<String> names = new TreeSet<>();
      ((List<?>) java.util.Objects.requireNonNull(response.get("members")))
          .forEach(name -> names.add(String.valueOf(name)));
      latest = new View(itsVersion, names, isSettled);
      learn(latest);
    }
    views.put(node.name(), latest);
    wanted.entrySet().removeIf(change -> members.contains(change.getKey()) == change.getValue());
  }

  private void learn(View view) {
    if (view.version < version) {
      return;
    }
    version = view.version;
    if (view.settled) {
      members = new TreeSet<>(view.members);
    } else {
      members.addAll(view.members);
    }
  }
}
