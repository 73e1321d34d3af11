package dev.ordeal.harness.internal.sockets;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Supplier;

/**
 * The supplier of a running node's main address, which also knows its other addresses and its
 * mounts.
 */
public interface AddressedServer extends Supplier<String> {
  /** Returns the current {@linkplain NodeSockets#addresses addresses} of the node. */
  List<InetSocketAddress> addresses();

  /** Returns the folders that the node's container keeps in memory. */
  default List<String> tmpfsMounts() {
    return List.of();
  }
}
