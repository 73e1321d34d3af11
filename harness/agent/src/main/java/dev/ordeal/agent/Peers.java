package dev.ordeal.agent;

import dev.ordeal.agent.Protocol.Scope;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the service at the other end of a socket, from the addresses that the node was given. */
final class Peers {
  private static final String UNDECLARED = "others";

  /** The port of a route that covers all ports of a host name. */
  private static final int ANY_PORT = 0;

  private record Route(String peer, String host, int port) {}

  private final List<Route> routes = new ArrayList<>();

  /** Reads the addresses of {@link Protocol#PLACE}. */
  Peers(List<String> fields) {
    for (int at = 0; at < fields.size(); at += 3) {
      routes.add(
          new Route(fields.get(at), fields.get(at + 1), Integer.parseInt(fields.get(at + 2))));
    }
  }

  /**
   * Returns the target of a socket call, or null if the call has no points.
   *
   * @param wanted the address to which the call connects, if it does
   */
  @Nullable Target of(Object socket, @Nullable Object wanted) {
    if (socket instanceof Socket plain) {
      return of(plain.getLocalSocketAddress(), plain.getRemoteSocketAddress(), wanted, false);
    } else if (socket instanceof SocketChannel channel) {
      try {
        return of(
            channel.getLocalAddress(), channel.getRemoteAddress(), wanted, !channel.isBlocking());
      } catch (IOException closed) {
        return Target.NONE;
      }
    }
    NativeSocket methods = NativeSocket.of(socket);
    return methods == null
        ? null
        : of(
            NativeSocket.call(methods.local(), socket),
            NativeSocket.call(methods.remote(), socket),
            wanted,
            true);
  }

  private Target of(
      @Nullable Object local,
      @Nullable Object connected,
      @Nullable Object wanted,
      boolean isMultiplexed) {
    for (Route route : routes) {
      if (route.peer.isEmpty()
          && local instanceof InetSocketAddress own
          && own.getPort() == route.port) {
        return Target.INCOMING;
      }
    }
    int port = local instanceof InetSocketAddress own ? own.getPort() : 0;
    return (wanted != null ? wanted : connected) instanceof InetSocketAddress remote
        ? new Target(Scope.OUTGOING, name(remote), isMultiplexed, port)
        : Target.NONE;
  }

  private String name(InetSocketAddress remote) {
    var candidates = new ArrayList<Route>();
    boolean isAmbiguous = false;
    for (Route route : routes) {
      if (route.port == ANY_PORT
          && !route.peer.isEmpty()
          && route.host.equals(remote.getHostString())) {
        return route.peer;
      } else if (!route.peer.isEmpty() && route.port == remote.getPort()) {
        candidates.add(route);
        isAmbiguous |= !route.peer.equals(candidates.get(0).peer);
      }
    }
    for (Route route : candidates) {
      if (!isAmbiguous || isAt(route.host, remote)) {
        return route.peer;
      }
    }
    return UNDECLARED;
  }

  private static boolean isAt(String host, InetSocketAddress remote) {
    try {
      return !remote.isUnresolved()
          && List.of(InetAddress.getAllByName(host)).contains(remote.getAddress());
    } catch (UnknownHostException unknown) {
      return false;
    }
  }
}
