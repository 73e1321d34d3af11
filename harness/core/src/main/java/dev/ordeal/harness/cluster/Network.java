package dev.ordeal.harness.cluster;

import dev.ordeal.harness.cluster.Grudge.Link;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The capability to inject network faults into the links between nodes, and from clients to nodes.
 *
 * <p>Each fault stays active until it is healed, independently of the others. If several affect one
 * link, a cut overrides all others, delays add up, and the lowest bandwidth limit applies. Each
 * method returns when its change has taken effect. Only one thread at a time may use an instance.
 */
public interface Network {
  /**
   * The name that stands for all clients, in place of a node name, at the sending end of a network
   * {@link Link}.
   */
  String CLIENTS = "clients";

  /** How a cut link behaves. */
  enum Cut {
    /** Data is dropped silently, and connections stay open. */
    BLACKHOLE,
    /** Connections are closed and new ones are refused, so the sender gets an error. */
    REFUSE
  }

  /**
   * A kind of fault on a link. A new kind must be implemented in the proxies of real nodes ({@code
   * LinkState}), in the simulated network ({@code simulated.Links}), and in the probe that confirms
   * it ({@code LinkProbe}).
   */
  sealed interface Disturbance {

    /** Cuts the link, so that no data gets through. */
    record Severed(Cut style) implements Disturbance {}

    /** Delays traffic by the latency, plus or minus the jitter. */
    record Slowed(Duration latency, Duration jitter) implements Disturbance {}

    /** Limits the bandwidth to the given number of bytes per second. */
    record Narrowed(long bytesPerSecond) implements Disturbance {

      /**
       * Creates a bandwidth limit.
       *
       * @throws IllegalArgumentException if {@code bytesPerSecond} is less than 1
       */
      public Narrowed {
        if (bytesPerSecond < 1) {
          throw new IllegalArgumentException(
              "bytesPerSecond must be at least 1, but was "
                  + bytesPerSecond
                  + "; to block all traffic, cut the link instead");
        }
      }
    }

    /**
     * A network fault that resets the existing connections on a link. New connections are reset
     * too, for as long as the fault is active.
     */
    record Resetting() implements Disturbance {}

    /**
     * A fault of the connections that a link's sender opens to its receiver. It spares probes, and
     * is confirmed by {@link Imposed#affected} instead. Only Ordeal's proxies implement it.
     */
    sealed interface OfConnections extends Disturbance {}

    /**
     * Delivers each request, and loses its response with the given probability.
     *
     * @param silences whether the connection, or the HTTP/2 stream, then goes silent instead of
     *     being reset
     */
    record LosingResponses(double probability, boolean silences) implements OfConnections {}

    /**
     * Silences the open connections until their clients close them. New connections work.
     *
     * @param isOfRequests whether an HTTP/2 connection loses only its next request
     */
    record Silencing(boolean isOfRequests) implements OfConnections {}

    /**
     * Makes the open connections to PostgreSQL, Redis, MySQL or MariaDB read-only until their
     * clients close them. New connections work.
     */
    record Demoting() implements OfConnections {}

    /** Resets the open connections, once. New connections work. */
    record Disconnecting() implements OfConnections {}

    /**
     * Responds to each HTTP or gRPC request with an error status, with the given probability.
     *
     * @param isProcessed whether the request still reaches the server
     */
    record FailingHttp(int status, boolean isProcessed, double probability)
        implements OfConnections {}

    /**
     * Holds requests before the server, until the heal releases them in order.
     *
     * @param isOfResponses whether the requests pass, and their responses are held instead
     */
    record Holding(boolean isOfResponses) implements OfConnections {}

    /**
     * Holds requests until the heal, and delivers them even if their client has closed the
     * connection. Only such requests count as affected.
     */
    record HoldingPastClose() implements OfConnections {}

    /**
     * Restricts a hold, a disconnection, a loss of responses or an HTTP error to some requests.
     *
     * @param request the name of the requests, such as {@code INSERT orders}; empty for all
     * @param count how many are affected at most on each link; empty for any number
     */
    record Selecting(OfConnections fault, Optional<String> request, Optional<Integer> count)
        implements OfConnections {}
  }

  /** A handle for an active network fault. */
  interface Imposed {

    /**
     * Heals this fault, and no other. Idempotent.
     *
     * @throws IllegalStateException if the fault is still active afterwards
     */
    void lift();

    /**
     * Returns how many of the system's requests, responses or connections a {@linkplain
     * Disturbance.OfConnections connection fault} has affected on each link, up to its heal. The
     * map is empty for other faults.
     */
    default Map<Link, Long> affected() {
      return Map.of();
    }

    /**
     * Returns why a fault of requests could not affect the traffic on its links, and how to fix
     * that. It is empty if no such reason was observed, which is the default.
     */
    default Optional<String> obstacle() {
      return Optional.empty();
    }

    /**
     * Returns which link carried requests that this fault could not read, up to its heal, and how
     * to fix that. Such a fault is not confirmed, whatever else it affected. The default is empty.
     */
    default Optional<String> unreadable() {
      return Optional.empty();
    }

    /**
     * Returns whether connections that this fault made read-only carried reads, up to its heal. The
     * default is false.
     */
    default boolean hasPassedReads() {
      return false;
    }
  }

  /** Returns why this network does not support the given kind of fault, or empty if it does. */
  default Optional<String> objection(Disturbance disturbance) {
    return Optional.empty();
  }

  /** Returns why the fault cannot be injected into the given links, or empty if it can. */
  default Optional<String> objection(Set<Link> links, Disturbance disturbance) {
    return objection(disturbance);
  }

  /**
   * Injects a network fault into the given links. The fault stays active until {@code lift()} is
   * called on the returned handle.
   */
  Imposed impose(Set<Link> links, Disturbance disturbance);

  /** Creates a network partition by cutting every link of the grudge. */
  default Imposed cut(Grudge grudge, Cut style) {
    return impose(grudge.links(), new Disturbance.Severed(style));
  }

  /** Delays the traffic on every link of the grudge by the latency, plus or minus the jitter. */
  default Imposed slow(Grudge grudge, Duration latency, Duration jitter) {
    return impose(grudge.links(), new Disturbance.Slowed(latency, jitter));
  }

  /**
   * Heals all network faults.
   *
   * @throws IllegalStateException if a fault is still active afterwards
   */
  void heal();
}
