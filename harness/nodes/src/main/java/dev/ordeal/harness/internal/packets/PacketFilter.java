package dev.ordeal.harness.internal.packets;

import dev.ordeal.harness.cluster.Network.Cut;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Drops and counts, in the kernel, the packets that one node receives from the others. All filters
 * of a cluster are of one class.
 */
public interface PacketFilter {
  /** Returns the node's IP address. The packets of nodes that share one cannot be told apart. */
  String address();

  /** Returns a shell whose connections leave from the node's address. */
  Shell shell();

  /** Returns why the links of this node cannot be cut, or empty if they can. */
  default Optional<String> obstacle() {
    return Optional.empty();
  }

  /** Returns whether the node is a job, which has ended before any fault. */
  default boolean isIdle() {
    return false;
  }

  /** Updates what identifies the node's packets, because some of them are about to be dropped. */
  default void survey() {}

  /** Drops the packets of these senders, and no others. */
  void drop(Map<PacketFilter, Cut> senders);

  /** Starts counting connections, TCP data and datagrams from zero, before any is dropped. */
  void count(Collection<PacketFilter> senders);

  /** Returns the senders of the packets counted so far. */
  Set<PacketFilter> counted();
}
