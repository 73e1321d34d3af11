package dev.ordeal.harness.internal.containers.links;

import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.internal.links.ControlAddress;
import dev.ordeal.harness.internal.ports.Listening;
import dev.ordeal.harness.internal.ports.LoopbackPorts;
import dev.ordeal.toxiproxy.internal.access.Secret;
import dev.ordeal.toxiproxy.internal.certificates.TlsIdentity;
import dev.ordeal.toxiproxy.internal.gateway.GatewayClient;
import dev.ordeal.toxiproxy.internal.gateway.GatewayMain;
import dev.ordeal.toxiproxy.internal.gateway.LocalPort;
import dev.ordeal.toxiproxy.internal.gateway.Target;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The addresses at which this JVM reaches a proxy container and the nodes in its network.
 *
 * <p>In direct mode these are the containers' own addresses. In indirect mode they are local ports
 * that lead through the container's gateway. Nothing connects to a port that the engine publishes
 * except the gateway's client, because such a port accepts connections even if nothing listens
 * behind it. The proxies' API is reached through the gateway in both modes.
 */
public final class NetworkAccess implements AutoCloseable {
  private static final Duration RESPONSE = Duration.ofSeconds(2);

  private final GatewayClient gateway;
  private final HostPort gatewayAddress;
  private final Secret secret;
  private final boolean isDirect;
  private final LoopbackPorts reserved = new LoopbackPorts();
  private final Map<Target, LocalPort> ports = new ConcurrentHashMap<>();

  /**
   * Creates an access, which does not connect yet.
   *
   * @param isDirect whether the address is the container's own, rather than a published port
   * @param identity the gateway's key, if it encrypts
   */
  NetworkAccess(
      HostPort gatewayAddress, boolean isDirect, Secret secret, Optional<TlsIdentity> identity) {
    var address = new InetSocketAddress(gatewayAddress.host(), gatewayAddress.port());
    this.gateway = new GatewayClient(address, secret, identity);
    this.secret = secret;
    this.gatewayAddress = gatewayAddress;
    this.isDirect = isDirect;
  }

  /** Returns this access if a server behind the gateway responds. Otherwise, it is closed. */
  Optional<NetworkAccess> ifReaching(Target server) {
    if (gateway.reaches(server, RESPONSE)) {
      return Optional.of(this);
    }
    close();
    return Optional.empty();
  }

  boolean isDirect() {
    return isDirect;
  }

  /** Returns the address at which this JVM reaches the gateway. */
  HostPort gateway() {
    return gatewayAddress;
  }

  /** Returns a loopback address of the proxies' API. */
  ControlAddress control() {
    return ControlAddress.guarded(local(GatewayMain.API), secret);
  }

  /** Returns the address at which clients reach the proxy on a port of the container. */
  HostPort proxy(int port) {
    return isDirect ? own(port) : local(inContainer(port, false));
  }

  /** Returns the address at which probes reach the proxy on a port of the container. */
  HostPort probedProxy(int port) {
    return isDirect ? own(port) : local(inContainer(port, true));
  }

  /** Returns the address at which this JVM reaches a node's own address, past all proxies. */
  public HostPort node(HostPort own) {
    return isDirect ? own : local(target(own));
  }

  /** Returns a loopback address that leads to an address in the network, in either mode. */
  public HostPort tunnel(HostPort inNetwork) {
    return local(target(inNetwork));
  }

  /** Makes a loopback port of the proxy container lead to an address that this JVM reaches. */
  void tunnelBack(int port, Supplier<HostPort> destination) {
    try {
      gateway.forwardBack(
          port,
          () -> {
            var address = destination.get();
            return new InetSocketAddress(address.host(), address.port());
          });
    } catch (IOException failure) {
      throw new UncheckedIOException(
          "cannot open a tunnel from the containers: " + failure, failure);
    }
  }

  /** Returns whether a node accepts a connection at its own address. */
  public boolean isListening(HostPort own) {
    return isDirect ? Listening.at(own) : gateway.reaches(target(own), RESPONSE);
  }

  /** Makes the address of {@link #proxy} refuse or accept connections, as the proxy does. */
  void mirrorRefusal(int port, boolean isRefused) {
    if (isDirect) {
      return;
    }
    var local = open(inContainer(port, false));
    if (isRefused) {
      local.refuse();
      return;
    }
    try {
      local.listen();
    } catch (IOException taken) {
      throw cannotListen(local.port(), taken);
    }
  }

  private HostPort own(int port) {
    return new HostPort(gatewayAddress.host(), port);
  }

  private static Target inContainer(int port, boolean isProbe) {
    return new Target(GatewayMain.API.host(), port, isProbe);
  }

  private static Target target(HostPort address) {
    return new Target(address.host(), address.port(), false);
  }

  private HostPort local(Target target) {
    return new HostPort(LocalPort.HOST, open(target).port());
  }

  /** A port that refuses is not bound, so it must not be one that the kernel hands out. */
  private LocalPort open(Target target) {
    return ports.computeIfAbsent(
        target,
        any -> {
          int port = target.isProbe() ? 0 : reserved.take().port();
          try {
            return gateway.forward(port, target);
          } catch (IOException failure) {
            throw cannotListen(port, failure);
          }
        });
  }

  private static UncheckedIOException cannotListen(int port, IOException cause) {
    return new UncheckedIOException(
        "cannot listen on %s:%d for connections to the containers (%s): stop the program that uses"
                .formatted(LocalPort.HOST, port, cause.getMessage())
            + " this port, and run the trial again",
        cause);
  }

  @Override
  public void close() {
    gateway.close();
    reserved.close();
  }
}
