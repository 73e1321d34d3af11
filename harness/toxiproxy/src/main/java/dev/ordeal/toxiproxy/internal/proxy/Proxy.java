package dev.ordeal.toxiproxy.internal.proxy;

import dev.ordeal.toxiproxy.internal.model.LastUse;
import dev.ordeal.toxiproxy.model.ConnectFault;
import dev.ordeal.toxiproxy.model.ConnectionView;
import dev.ordeal.toxiproxy.model.FullProxyView;
import dev.ordeal.toxiproxy.model.ProxyView;
import dev.ordeal.toxiproxy.model.Refusal;
import dev.ordeal.toxiproxy.proxy.ListenAddress;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One proxy: its listen address, upstream, toxics and clients. Use it only on the event loop. */
final class Proxy {
  private static final Logger LOG = System.getLogger(Proxy.class.getName());

  private final Resources resources;
  private final String name;
  private final Clients clients;
  private final Toxics toxics;
  private String upstream;
  private ListenAddress listen;
  private boolean keepEnds;
  private ConnectFault fault = ConnectFault.NONE;
  private @Nullable ListeningPort port;

  /** Creates a proxy that is not listening yet. */
  Proxy(Resources resources, String name, ListenAddress listen, String upstream) {
    this.resources = resources;
    this.name = name;
    this.listen = listen;
    this.upstream = upstream;
    this.keepEnds = resources.settings().keepEnds();
    this.clients = new Clients(resources, name, this::terms);
    this.toxics = new Toxics(resources.events(), name, clients);
  }

  private Clients.Terms terms() {
    return new Clients.Terms(listen.text(), upstream, keepEnds, fault, toxics.placed());
  }

  String name() {
    return name;
  }

  boolean enabled() {
    return port != null;
  }

  Toxics toxics() {
    return toxics;
  }

  Clients clients() {
    return clients;
  }

  ConnectFault fault() {
    return fault;
  }

  ProxyView view() {
    return new ProxyView(name, listen.text(), upstream, enabled(), toxics.views());
  }

  FullProxyView fullView() {
    return new FullProxyView(view(), fault, keepEnds, clients.views().size());
  }

  List<ConnectionView> connections() {
    return clients.views();
  }

  List<ConnectionView> recentConnections() {
    return clients.recent();
  }

  long[] takeArrivals() {
    return clients.takeArrivals();
  }

  LastUse lastUse() {
    return clients.lastUse();
  }

  /**
   * Applies all given settings, or none. Changing the address or upstream, or disabling the proxy,
   * closes its connections. Toxics are kept.
   *
   * @throws Refusal with status 500 if the new address cannot be bound
   */
  void update(Optional<ListenAddress> newListen, Optional<String> newUpstream, boolean enable) {
    ListenAddress target = newListen.filter(wanted -> !listen.same(wanted)).orElse(listen);
    boolean moved = !target.equals(listen);
    boolean changed = moved || newUpstream.filter(wanted -> !upstream.equals(wanted)).isPresent();
    boolean was = enabled();
    if (enable && (moved || !was)) {
      target = listenOn(target);
    }
    if (!enable) {
      closePort();
    }
    if (!enable || changed) {
      clients.drop();
    }
    listen = target;
    upstream = newUpstream.orElse(upstream);
    if (changed || was != enable) {
      logEvent(enable ? "proxy_enabled" : "proxy_disabled");
    }
  }

  private void logEvent(String what) {
    resources.events().add(what, name, listen.text() + " to " + upstream);
  }

  /** Returns whether the proxy already has this address and upstream. */
  boolean same(ListenAddress otherListen, String otherUpstream) {
    return listen.same(otherListen) && upstream.equals(otherUpstream);
  }

  /** Returns whether the proxy already has this listen address. */
  boolean listensLike(ListenAddress other) {
    return listen.same(other);
  }

  void acceptWaiting() {
    if (port != null) {
      port.acceptWaiting();
    }
  }

  /** Stops listening and drops every connection. */
  void stop() {
    closePort();
    clients.closeSilent();
    clients.drop();
  }

  /** Resets every connection (RST), and returns their number. */
  int resetNow() {
    int count = clients.resetNow();
    resources.events().add("reset_now", name, count + " connections");
    return count;
  }

  /**
   * Sets the connect fault.
   *
   * @throws Refusal with status 500 if the port could not be bound again
   */
  void become(ConnectFault wanted) {
    if (wanted.equals(fault)) {
      return;
    }
    if (port != null) {
      try {
        port.become(wanted.kind());
      } catch (IOException e) {
        closePort();
        throw new Refusal(
            500, "the port of " + name + " could not be bound again: " + e.getMessage());
      }
    }
    fault = wanted;
    resources.events().add("connect_fault", name, wanted.kind().word());
  }

  /** Sets whether new connections forward half-closes and resets unchanged. */
  void keepEnds(boolean keep) {
    keepEnds = keep;
  }

  /** Moves the listener to another address, or back to the old one if that fails. */
  private ListenAddress listenOn(ListenAddress target) {
    ListeningPort before = port;
    closePort();
    try {
      port = open(target);
      return ListenAddress.bound(port.address());
    } catch (IOException e) {
      if (before != null) {
        listenAgain(before.address());
      }
      throw new Refusal(500, "listen " + e.getMessage());
    }
  }

  private ListeningPort open(ListenAddress target) throws IOException {
    InetSocketAddress socket =
        target
            .socket()
            .orElseThrow(() -> new IOException("tcp: " + target.problem().orElse("no address")));
    return open(socket);
  }

  private ListeningPort open(InetSocketAddress socket) throws IOException {
    ListeningPort opened = ListeningPort.open(resources.loop(), socket, clients::accept);
    opened.become(fault.kind());
    return opened;
  }

  private void listenAgain(InetSocketAddress address) {
    try {
      port = open(address);
    } catch (IOException e) {
      LOG.log(
          Level.ERROR,
          "proxy " + name + " is disabled: another socket took its previous address",
          e);
      clients.drop();
    }
  }

  private void closePort() {
    if (port != null) {
      port.close();
      port = null;
    }
  }
}
