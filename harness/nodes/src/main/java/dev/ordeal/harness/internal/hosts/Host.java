package dev.ordeal.harness.internal.hosts;

/**
 * A host that is ready for nodes.
 *
 * @param address the IP address at which the other hosts reach it
 * @param firstPort the first of the ports that the run has reserved on it
 * @param mayBeDirect false if this JVM is known to need the tunnel to reach those ports
 * @param runsTest whether it is the machine of this JVM
 */
record Host(
    HostConnection connection,
    String address,
    int firstPort,
    boolean mayBeDirect,
    boolean runsTest,
    Tunnel tunnel,
    Programs programs,
    Firewall firewall) {

  String name() {
    return connection.name();
  }
}
