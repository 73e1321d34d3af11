package dev.ordeal.harness.cluster;

import dev.ordeal.harness.cluster.Grudge.Link;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The capability to observe which links of a {@link Network} the system under test uses, between
 * nodes and from clients to nodes. The traffic of {@link Probes} is not counted. A network fault on
 * unused links tests nothing, even if a probe confirms it.
 *
 * <h2>How bypassed links are measured</h2>
 *
 * <p>A direct connection is attributed to its sender in these cases. It never is for clients or an
 * application in the test's JVM, because observers connect directly from the same process.
 *
 * <ul>
 *   <li>For a container, open connections are seen, and closed ones unless they ended with a reset.
 *       The engine must run on this Linux machine, or the image must have {@code cat}.
 *   <li>For a process of this user, also as a running service, open connections are seen. macOS
 *       needs {@code lsof} for that.
 * </ul>
 *
 * <p><em>Stray traffic</em> is direct traffic whose sender is unknown and no container. Every 25
 * ms, Ordeal reads the kernel's reports on closed TCP and UDP sockets ({@code sock_diag}), and the
 * access times of the receiver's Unix sockets. Every 100 ms, it looks for new data on lasting
 * connections of the test's JVM. Each connection with data, and each poll that finds new data, is
 * one <em>use</em> of the receiver. These uses are attributed to the test:
 *
 * <ul>
 *   <li>Uses during the setup, a start of the receiver, or a nemesis operation other than a link
 *       fault.
 *   <li>Uses during a call of an observer. This includes short connections only if the observer has
 *       no pool, that is, if at least half of its calls after the final heal open one.
 *   <li>One short connection for each call of {@code Node.direct} by a client or during a link
 *       fault.
 *   <li>The first data of a lasting connection, which may be the handshake of an observer's pool.
 * </ul>
 *
 * <p>Ordeal counts the other uses, and extrapolates that count to the whole load. If the test's
 * calls take more than three quarters of the time, it also checks whether they have more uses per
 * call under load than after it. A count above two makes the receiver's links {@code
 * link-unverified}.
 *
 * <p>{@code sock_diag} needs Linux 4.6 and its module {@code tcp_diag}. Ordeal reads it in a helper
 * JVM. Without {@code sock_diag}, Ordeal polls the TCP table for connections in the state
 * TIME_WAIT, on macOS with {@code netstat}. It then counts only those that the test cannot have
 * opened, and does not extrapolate.
 *
 * <p>The measurement is incomplete in these cases, which can make a link {@code link-unmeasured}.
 * The links of the clients are exempt if their proxies carried a request for each successful
 * operation.
 *
 * <ul>
 *   <li>{@code sock_diag} is unavailable. The TCP table misses resets, short-lived UDP sockets,
 *       Unix sockets, and the data on lasting connections of the test's JVM.
 *   <li>The receiver has a Unix socket that belongs to another user, is abstract, or lies on FUSE
 *       or a {@code noatime} mount.
 *   <li>The receiver had 500,000 direct uses or more, or the kernel dropped reports in most polls;
 *       {@code net.core.rmem_max} limits its buffer.
 * </ul>
 *
 * <p>A link has a <em>side channel</em>, and is {@code link-unverified}, in these cases. The Unix
 * sockets of processes are seen only on Linux.
 *
 * <ul>
 *   <li>For most of the run, the receiver serves a UDP port to which a socket of the sender could
 *       send. A port from 32768 on counts only if the sender is connected to it or has the same
 *       one, or while the receiver is a process and the machine receives datagrams.
 *   <li>For most of the run, the receiver is a process with a client on a Unix socket, or the
 *       sender is a container that mounts a Unix socket of the receiver. For the links of the
 *       clients, only a connection of the test's JVM counts.
 *   <li>Without {@code sock_diag}, the sender is in the test's JVM or the owners of sockets are
 *       unknown, and more direct connections stay open under load than the test had before the
 *       first action.
 *   <li>Both are containers, and the sender's ARP table ever lists the receiver, which any direct
 *       packet causes.
 * </ul>
 *
 * <p>Ordeal knows only the given port of a {@code Service.running} in the test's JVM, of another
 * user or on another machine, and sees short connections only there. Its link is {@code
 * link-unverified} if the sender keeps a connection open to an undeclared server that could be the
 * same program: respectively any other server in that JVM, of that user, or outside this machine.
 * If that server is a different one, declare it too.
 */
public interface Traffic {

  /**
   * Starts observing which network links carry traffic. The observation also covers the period
   * {@code ago} before this call. If the backend keeps no record of past traffic, the observation
   * starts now.
   */
  Ear since(Duration ago);

  /** Returns the links on which any traffic was observed since the cluster was opened. */
  Set<Link> ever();

  /**
   * Returns whether nodes could connect to each other without going through the {@link Network}
   * that Ordeal controls. If so, a node without observed traffic may still be communicating.
   */
  boolean isAvoidable();

  /**
   * Returns the open connections that bypass the {@link Network} that Ordeal controls, and are
   * therefore immune to network faults. Each is given as a link from the side that connected to the
   * side that accepted. The set is empty if the backend cannot detect such connections.
   */
  default Set<Link> pastTheNetwork() {
    return Set.of();
  }

  /**
   * Returns whether nodes may have direct connections that {@link #pastTheNetwork} cannot detect,
   * for example because their sockets are not visible from this machine. The default is false.
   */
  default boolean mayMissBypass() {
    return false;
  }

  /**
   * Returns the silenced connections that may await a prompt response, and that their clients have
   * not closed. Each is given as the time for which its client has waited. The default is an empty
   * map.
   */
  default Map<Link, List<Duration>> unanswered() {
    return Map.of();
  }

  /**
   * Returns the links with an open silenced connection that has lost data, but whose packets are
   * still acknowledged, so that TCP keep-alive cannot detect it. The default is an empty set.
   */
  default Set<Link> undetectablySilent() {
    return Set.of();
  }

  /**
   * Returns, for each link that is a proxy, how often its sender has connected or sent data. The
   * default is an empty map.
   */
  default Map<Link, Long> requests() {
    return Map.of();
  }

  /** An observation of the traffic since a point in time. */
  interface Ear {

    /**
     * Returns the network links that have carried traffic since the observation started. Traffic
     * counts even if a partition dropped it. Connection attempts on a link that refuses connections
     * cannot be observed.
     */
    Set<Link> heard();
  }
}
