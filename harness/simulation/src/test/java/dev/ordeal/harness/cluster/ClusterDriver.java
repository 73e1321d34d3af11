package dev.ordeal.harness.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.client.RpcException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to a cluster of test nodes and waits for results, in virtual or real time. In
 * virtual time, waiting runs the simulation's events.
 */
public final class ClusterDriver {
  private static final Duration MAX_WAIT = Duration.ofSeconds(60);
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final Duration POLL = Duration.ofMillis(20);
  private static final Duration PROBE = Duration.ofSeconds(2);

  private final Cluster cluster;
  private final String prefix;
  private final @Nullable VirtualTime time;

  /** Creates a driver for the cluster. */
  public ClusterDriver(Cluster cluster) {
    this(cluster, "");
  }

  /** Creates a driver that adds {@code prefix} to the keys and texts that it sends to nodes. */
  ClusterDriver(Cluster cluster, String prefix) {
    this.cluster = cluster;
    this.prefix = prefix.isEmpty() ? "" : prefix + ": ";
    this.time = cluster.capability(VirtualTime.class).orElse(null);
  }

  /** Returns the node with this number, counting from 1. */
  public Node node(int number) {
    return cluster.nodes().get(number - 1);
  }

  /** Returns the cluster's current time, virtual or real, in nanoseconds. */
  public long now() {
    return time == null ? System.nanoTime() : time.now();
  }

  /** Waits for the stage and returns its result, or throws the exception that it failed with. */
  public <T> T await(CompletionStage<T> stage) throws Exception {
    var future = stage.toCompletableFuture();
    if (time != null) {
      long limit = time.now() + MAX_WAIT.toNanos();
      while (!future.isDone() && time.runNext(limit)) {}
      assertThat(future).as("done within %s of virtual time", MAX_WAIT).isDone();
    }
    try {
      return future.get(MAX_WAIT.toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException failure) {
      throw failure.getCause() instanceof Exception cause ? cause : failure;
    } catch (TimeoutException late) {
      throw new AssertionError("not done within " + MAX_WAIT, late);
    }
  }

  /** Polls until the condition holds. */
  public void eventually(String what, Condition condition) throws Exception {
    if (time == null) {
      Awaitility.await(what).atMost(MAX_WAIT).pollInterval(POLL).until(condition::holds);
      return;
    }
    long limit = time.now() + MAX_WAIT.toNanos();
    while (!condition.holds()) {
      assertThat(time.now()).as("%s, within %s", what, MAX_WAIT).isLessThan(limit);
      long next = time.now() + POLL.toNanos();
      while (time.runNext(next)) {}
    }
  }

  /** Starts a call on a new connection, which is closed when the call completes. */
  public CompletionStage<Map<String, @Nullable Object>> begin(
      Node node, Map<String, Object> body, Duration timeout) {
    var rpc = node.rpc();
    return rpc.call(prefixed(body), timeout).whenComplete((response, failure) -> rpc.close());
  }

  private Map<String, Object> prefixed(Map<String, Object> body) {
    var own = new LinkedHashMap<>(body);
    for (String word : List.of("key", "text")) {
      own.computeIfPresent(word, (name, value) -> prefix + value);
    }
    return own;
  }

  /** Sends a request and waits for the response. */
  public Map<String, @Nullable Object> call(Node node, Map<String, Object> body) throws Exception {
    return await(begin(node, body, TIMEOUT));
  }

  /** Returns the exception that the call fails with. Fails the test if the call succeeds. */
  public RpcException failure(CompletionStage<?> call) throws Exception {
    try {
      throw new AssertionError("answered " + await(call));
    } catch (RpcException expected) {
      return expected;
    }
  }

  /** Returns whether the node responds to a ping within a short timeout. */
  public boolean responds(Node node) throws Exception {
    try {
      var response = await(begin(node, Map.of("type", "ping"), PROBE));
      return "ping_ok".equals(response.get("type"));
    } catch (RpcException failure) {
      return false;
    }
  }

  /** Makes a node send a text to a peer, without waiting for it to arrive. */
  public void sendMessage(Node from, Node to, String text) throws Exception {
    var response = call(from, Map.of("type", "tell", "to", to.name(), "text", text));
    assertThat(response).containsEntry("type", "tell_ok");
  }

  /** Returns the texts that the node has received since it last started. */
  public List<String> received(Node node) throws Exception {
    var texts = (List<?>) Objects.requireNonNull(call(node, Map.of("type", "heard")).get("texts"));
    return texts.stream()
        .map(String::valueOf)
        .filter(text -> text.startsWith(prefix))
        .map(text -> text.substring(prefix.length()))
        .toList();
  }

  /**
   * Sends a text repeatedly until it arrives; a transport may drop messages while it reconnects.
   */
  public void sendUntilReceived(Node from, Node to, String text) throws Exception {
    eventually(
        from.name() + " reaches " + to.name(),
        () -> {
          sendMessage(from, to, text);
          return received(to).contains(text);
        });
  }

  /** A condition to wait for. */
  @FunctionalInterface
  public interface Condition {

    /** Returns whether the condition holds now. */
    boolean holds() throws Exception;
  }
}
