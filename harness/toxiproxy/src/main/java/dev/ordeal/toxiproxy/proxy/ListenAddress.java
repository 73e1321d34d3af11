package dev.ordeal.toxiproxy.proxy;

import dev.ordeal.toxiproxy.internal.proxy.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Optional;

/**
 * The actual or requested listen address of a proxy.
 *
 * @param text the address as the API shows it
 * @param socket the resolved address; empty if it could not be resolved
 * @param problem Go's error text if it could not be resolved
 */
public record ListenAddress(
    String text, Optional<InetSocketAddress> socket, Optional<String> problem) {

  /**
   * Resolves an address, recording a failure in {@link #problem} instead of throwing. This may
   * query DNS, so it must not be called on the event loop.
   */
  public static ListenAddress resolve(String text) {
    try {
      HostPort hostPort = HostPort.parse(text);
      // This constructor's wildcard address accepts both IPv6 and IPv4.
      InetSocketAddress socket =
          hostPort.isWildcard()
              ? new InetSocketAddress(hostPort.port())
              : new InetSocketAddress(InetAddress.getByName(hostPort.host()), hostPort.port());
      return new ListenAddress(text, Optional.of(socket), Optional.empty());
    } catch (UnknownHostException e) {
      String host = text.substring(0, text.lastIndexOf(':'));
      return unusable(text, "lookup " + host + ": no such host");
    } catch (IOException e) {
      return unusable(text, String.valueOf(e.getMessage()));
    }
  }

  private static ListenAddress unusable(String text, String problem) {
    return new ListenAddress(text, Optional.empty(), Optional.of(problem));
  }

  /**
   * Returns the address to which a listener is actually bound.
   *
   * @hidden
   */
  public static ListenAddress bound(InetSocketAddress socket) {
    String text = isWildcard(socket) ? "[::]:" + socket.getPort() : HostPort.format(socket);
    return new ListenAddress(text, Optional.of(socket), Optional.empty());
  }

  /**
   * Returns whether a proxy at this address already satisfies a request for the other. Port 0
   * always requests a new port, and all spellings of the wildcard address are equivalent.
   *
   * @hidden
   */
  public boolean same(ListenAddress other) {
    if (socket.isEmpty() || other.socket.isEmpty()) {
      return text.equals(other.text);
    }
    InetSocketAddress mine = socket.get();
    InetSocketAddress theirs = other.socket.get();
    return theirs.getPort() != 0
        && mine.getPort() == theirs.getPort()
        && (isWildcard(mine) ? isWildcard(theirs) : mine.getAddress().equals(theirs.getAddress()));
  }

  private static boolean isWildcard(InetSocketAddress socket) {
    return socket.getAddress().isAnyLocalAddress();
  }
}
