package dev.ordeal.harness.cluster.processes.internal;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The way in which the namespaces of a {@link NodeNetwork} are created and connected to this JVM.
 * It depends on the user's privileges.
 */
interface Uplink extends AutoCloseable {
  /** The number of /24 subnets from which a run gets one. */
  int SUBNETS = 256;

  /** Returns a command prefix that creates the namespace of the bridge. */
  List<String> createHub();

  /** Returns a command prefix that creates the namespace of a node. */
  List<String> createNode(NamespaceKeeper hub);

  /** Returns a script that prepares a new namespace. */
  String preparation();

  /**
   * Reserves a subnet and connects this JVM to the bridge, which is named {@code hub}.
   *
   * @return the subnet's prefix, such as {@code 198.19.7.}
   */
  String attach(NamespaceKeeper hub) throws IOException;

  /** Returns a command prefix that runs a program in a namespace without forking. */
  List<String> enter(NamespaceKeeper keeper);

  /** Makes the ports on which a node listens now, and no others, reachable from this JVM. */
  default void refresh(String address, NamespaceKeeper node) {}

  /** Returns why this JVM can no longer reach the nodes, or empty if it can. */
  default Optional<String> broken() {
    return Optional.empty();
  }

  /** Returns the subnet to try in the given attempt. Concurrent JVMs begin at different ones. */
  static int subnet(int attempt) {
    return (int) ((ProcessHandle.current().pid() + attempt) % SUBNETS);
  }

  @Override
  default void close() {}
}
