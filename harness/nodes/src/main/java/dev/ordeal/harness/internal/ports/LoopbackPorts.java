package dev.ordeal.harness.internal.ports;

import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.SetupFailure;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.util.HashSet;
import java.util.Set;

/**
 * Allocates free loopback ports for one cluster.
 *
 * <p>The ports are below the ephemeral ranges of Linux, macOS and Windows. An outgoing connection
 * could take an ephemeral port while its node is down, and the node could then not restart. Each
 * port is tested by binding it, and is not allocated again until it is released. Other JVMs that
 * run trials at the same time use different {@link PortBlocks}.
 */
public final class LoopbackPorts implements AutoCloseable {
  /** The loopback address. */
  public static final String HOST = "127.0.0.1";

  private static final Set<Integer> TAKEN = new HashSet<>();
  private static final PortBlocks BLOCKS = new PortBlocks();

  private final Set<Integer> ours = new HashSet<>();

  /** Creates an allocator that holds no ports. */
  public LoopbackPorts() {}

  /** Reserves and returns a port that is currently free. */
  public HostPort take() {
    synchronized (TAKEN) {
      int port =
          BLOCKS
              .next(candidate -> !TAKEN.contains(candidate) && free(candidate))
              .orElseThrow(() ->
                  new SetupFailure(
                      "no port on "
                          + HOST
                          + " from "
                          + PortBlocks.FIRST
                          + " to "
                          + PortBlocks.LAST
                          + " is free; stop the processes that listen on these ports"));
      TAKEN.add(port);
      ours.add(port);
      return new HostPort(HOST, port);
    }
  }

  /**
   * The probe does not listen. A process that another thread is starting has a copy of it for a
   * moment, and the copy of a listener would keep the server from binding the port.
   */
  private static boolean free(int port) {
    try (var probe = SocketChannel.open()) {
      probe.setOption(StandardSocketOptions.SO_REUSEADDR, true);
      probe.bind(new InetSocketAddress(InetAddress.getByName(HOST), port));
      return true;
    } catch (IOException taken) {
      return false;
    }
  }

  @Override
  public void close() {
    synchronized (TAKEN) {
      TAKEN.removeAll(ours);
      ours.clear();
    }
  }
}
