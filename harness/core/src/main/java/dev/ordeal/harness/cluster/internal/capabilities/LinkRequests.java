package dev.ordeal.harness.cluster.internal.capabilities;

import dev.ordeal.harness.cluster.Grudge.Link;
import java.util.List;
import java.util.function.Predicate;

/** The capability to list the kinds of request that nodes have sent through their links. */
public interface LinkRequests {
  /** What a request does. */
  enum Role {
    /** It sets up a connection, and so recurs after a reset. */
    HANDSHAKE,
    /** It only keeps a connection or a pool alive. */
    UPKEEP,
    READ,
    /** It changes data within a transaction. */
    WRITE,
    /**
     * It may make a lasting change: a commit, a write outside a transaction, or an acknowledgement.
     */
    COMMIT,
    /** It stands for all requests in an encrypted or unknown protocol. */
    OPAQUE
  }

  /**
   * A kind of request.
   *
   * @param name the same in every run, such as {@code INSERT orders}
   * @param count how many have been sent since the cluster was opened
   * @param tables the SQL tables to which it wrote, in lower case
   * @param unreadable if it is opaque, the protocol with which its connection began; may be empty
   * @param alwaysFollowsWrite whether each came after a write of its transaction
   */
  record Request(
      Link link,
      String name,
      Role role,
      boolean hasResponse,
      long count,
      List<String> tables,
      String unreadable,
      boolean alwaysFollowsWrite) {
    /** Creates a readable request that writes to no table. */
    public Request(Link link, String name, Role role, boolean hasResponse, long count) {
      this(link, name, role, hasResponse, count, List.of(), "", false);
    }
  }

  /** A request or response that a fault holds, and for which its sender still waits. */
  record Held(Link link, String name, boolean isResponse) {}

  /** Ends the start of the nodes, so that its many names cannot displace those of the load. */
  void beginLoad();

  /** Returns the kinds of request in the order in which they first occurred. */
  List<Request> seen();

  /** Returns what the holds with a name are holding now. */
  List<Held> held();

  /** Returns the greatest number of connections that were open at once on one of some links. */
  int mostConnections(Predicate<Link> links);
}
