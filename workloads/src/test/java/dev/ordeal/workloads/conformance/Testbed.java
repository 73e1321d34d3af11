package dev.ordeal.workloads.conformance;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.client.AsyncClient;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.Outcomes;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.history.Op;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The simulated environment of one run in the conformance suite: the nodes, the clock, the network,
 * and the ground truth of whether the reference service violated its guarantee.
 */
final class Testbed {
  static final Duration TIME = ofSeconds(2);
  static final Duration RECOVERY = ofSeconds(30);

  /** A write after this time only shows that a node accepts writes again, and is not read back. */
  static final long PROBES = TIME.plusSeconds(1).toNanos();

  static final Duration TIMEOUT = ofMillis(100);

  /** The longest time from a request to its response, unless the client times out. */
  static final Duration ROUND_TRIP = ofMillis(4);

  /** The exception table of a client library that calls {@link #call}. */
  static final Outcomes OUTCOMES = Outcomes.standard().fail(Rejected.class);

  private static final Duration SLOWEST_RECOVERY = ofSeconds(25);
  private static final double FAULT_PROBABILITY = 0.02;

  final VirtualCluster cluster;
  final SplittableRandom random;
  private final Set<Enum<?>> traits;
  private final Set<String> down = new HashSet<>();
  private final Set<String> hung = new HashSet<>();
  private final Map<String, Long> readyAt = new HashMap<>();
  private final List<Consumer<List<String>>> onKill = new ArrayList<>();
  private final List<Runnable> onHeal = new ArrayList<>();
  private boolean isHealed;
  private boolean isViolated;
  private final List<Runnable> atEnd = new ArrayList<>();

  /** How long the operation that is being executed has waited for timeouts, in nanoseconds. */
  private long waited;

  private long timeouts;
  private boolean isResponding = true;

  Testbed(SplittableRandom random, int nodes, Set<Enum<?>> traits) {
    this.random = random;
    this.cluster = new VirtualCluster(nodes);
    this.traits = traits;
  }

  /** Returns whether this run has a quirk or a bug. */
  boolean has(Enum<?> trait) {
    return traits.contains(trait);
  }

  long now() {
    return cluster.now();
  }

  List<String> nodes() {
    return cluster.nodes().stream().map(Node::name).toList();
  }

  boolean chance(double probability) {
    return random.nextDouble() < probability;
  }

  /** Returns a random number of nanoseconds below a duration. */
  long upTo(Duration most) {
    return random.nextLong(most.toNanos());
  }

  void after(long nanos, Runnable task) {
    cluster.at(now() + nanos, task);
  }

  /** Records that the service broke its guarantee, and that a client could have observed it. */
  void violated() {
    isViolated = true;
  }

  /** Registers a task that inspects the final state, and may call {@link #violated}. */
  void atEnd(Runnable task) {
    atEnd.add(task);
  }

  /** Returns the ground truth of the run, which must be over. */
  boolean isViolated() {
    atEnd.forEach(Runnable::run);
    return isViolated;
  }

  /** Registers a listener for the outage, which receives the killed nodes. */
  void onKill(Consumer<List<String>> listener) {
    onKill.add(listener);
  }

  /** Registers a listener for the final heal. */
  void onHeal(Runnable listener) {
    onHeal.add(listener);
  }

  boolean isHealed() {
    return isHealed;
  }

  /** Returns whether a node is running and has recovered. */
  boolean isUp(String node) {
    return !down.contains(node) && now() >= readyAt.getOrDefault(node, 0L);
  }

  /** Returns the default fault plan. In half of the runs, the outage lasts until the final heal. */
  Outage outage() {
    var victims = chance(0.5) ? nodes() : List.of(nodes().get(random.nextInt(nodes().size())));
    Duration start = TIME.dividedBy(2).plusNanos(upTo(TIME.dividedBy(4)));
    return new Outage(this, victims, start, chance(0.5) ? TIME : TIME.dividedBy(10));
  }

  void kill(List<String> victims) {
    down.addAll(victims);
    onKill.forEach(listener -> listener.accept(victims));
  }

  void restart() {
    long delay = has(Quirk.SLOW_RECOVERY) ? upTo(SLOWEST_RECOVERY) : 0;
    down.forEach(node -> readyAt.put(node, now() + delay));
    if (has(NodeBug.REPLICA_HANGS) && !down.isEmpty()) {
      hung.add(down.stream().sorted().findFirst().orElseThrow());
      violated();
    }
    down.clear();
  }

  void heal() {
    if (!isHealed) {
      isHealed = true;
      restart();
      onHeal.forEach(Runnable::run);
    }
  }

  /**
   * Sends a request to a node as a client library does, and returns the response.
   *
   * @param handler runs on the node, at most once; may throw {@link Rejected}
   */
  <T> T call(String node, Supplier<T> handler) throws ConnectException, TimeoutException {
    var responses = new ArrayList<T>();
    Supplier<T> once =
        () -> {
          if (responses.isEmpty()) {
            responses.add(handler.get());
          }
          return responses.get(0);
        };
    try {
      return attempt(node, once);
    } catch (TimeoutException first) {
      if (!has(Quirk.CLIENT_RETRIES)) {
        throw first;
      }
      return retry(node, once, first);
    }
  }

  /**
   * Retries a request. A failure of the retry does not show whether the first attempt took effect.
   */
  private <T> T retry(String node, Supplier<T> once, TimeoutException first)
      throws ConnectException, TimeoutException {
    try {
      if (chance(0.5)) {
        throw new ConnectException("Connection refused");
      }
      return attempt(node, once);
    } catch (ConnectException | TimeoutException | Rejected second) {
      second.addSuppressed(first);
      throw second;
    }
  }

  /** Sends a request once, without the retries of {@link #call}. */
  <T> T attempt(String node, Supplier<T> handler) throws ConnectException, TimeoutException {
    if (!isUp(node)) {
      throw new ConnectException("Connection refused");
    }
    if (hung.contains(node)) {
      throw timeout();
    }
    if (has(Quirk.REJECTIONS) && chance(FAULT_PROBABILITY)) {
      throw new Rejected("try again");
    }
    if (has(Quirk.DELAYED_REQUESTS) && chance(FAULT_PROBABILITY / 2)) {
      after(TIMEOUT.toNanos() + upTo(TIMEOUT), () -> withoutResponse(node, handler));
      throw timeout();
    }
    if (has(Quirk.LOST_RESPONSES) && chance(FAULT_PROBABILITY)) {
      if (chance(0.7)) {
        withoutResponse(node, handler);
      }
      throw timeout();
    }
    return handler.get();
  }

  private void withoutResponse(String node, Supplier<?> handler) {
    isResponding = false;
    try {
      if (isUp(node)) {
        var _ = handler.get();
      }
    } catch (Rejected noEffect) {
      // The client has timed out, and does not learn of the rejection.
    } finally {
      isResponding = true;
    }
  }

  /** Returns whether the response of the handler that is running will reach its client. */
  boolean isResponding() {
    return isResponding;
  }

  /**
   * Returns whether the running handler's response will reach its client without an earlier
   * timeout.
   */
  boolean isRespondingInTime() {
    return isResponding && waited == 0;
  }

  /** Returns how many requests have timed out so far. */
  long timeouts() {
    return timeouts;
  }

  private TimeoutException timeout() {
    timeouts++;
    waited += TIMEOUT.toNanos();
    return new TimeoutException("no response within " + TIMEOUT.toMillis() + " ms");
  }

  /**
   * Adapts blocking clients to virtual time. An operation runs at one instant after a random
   * latency, and completes after another latency plus the timeouts that it met.
   */
  Client.Connector inVirtualTime(Client.Connector blocking) {
    return node -> new Delayed(blocking.connect(node));
  }

  private final class Delayed implements AsyncClient {
    private final Client client;

    Delayed(Client client) {
      this.client = client;
    }

    @Override
    public CompletionStage<Op> begin(Op op) {
      var completion = new CompletableFuture<Op>();
      after(latency(), () -> execute(op, completion));
      return completion;
    }

    private void execute(Op op, CompletableFuture<Op> completion) {
      waited = 0;
      try {
        Op result = client.invoke(op);
        after(waited + latency(), () -> completion.complete(result));
      } catch (Exception thrown) {
        after(waited + latency(), () -> completion.completeExceptionally(thrown));
      }
    }

    private long latency() {
      return 1 + upTo(ROUND_TRIP.dividedBy(2));
    }

    @Override
    public void close() throws IOException {
      client.close();
    }
  }
}
