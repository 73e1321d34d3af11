package dev.ordeal.toxiproxy.proxy;

import dev.ordeal.toxiproxy.model.ConnectFault;
import dev.ordeal.toxiproxy.model.ToxicSpec;
import java.util.List;
import java.util.Optional;

/**
 * The new settings for one proxy, as part of a request that changes several proxies atomically.
 * Empty fields leave their setting unchanged.
 *
 * @param name the name of an existing proxy, or of a new one, which needs an upstream
 * @param listen the address of a new proxy; that of an existing proxy cannot be changed
 * @param toxics the complete new list of toxics
 * @param connect the fault for new connection attempts
 * @param keepEnds whether new connections forward half-closes and resets unchanged
 */
public record ProxyChange(
    String name,
    Optional<ListenAddress> listen,
    Optional<String> upstream,
    Optional<Boolean> enabled,
    Optional<List<ToxicSpec>> toxics,
    Optional<ConnectFault> connect,
    Optional<Boolean> keepEnds) {
  /** Creates a change with a copy of the list of toxics. */
  public ProxyChange {
    toxics = toxics.map(List::copyOf);
  }

  /** Returns an empty change to the named proxy. Add settings with the {@code with} methods. */
  public static ProxyChange of(String name) {
    return new ProxyChange(
        name,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  /** Returns a change that enables a proxy and removes all its toxics and its connect fault. */
  public static ProxyChange healed(String name) {
    return of(name).withEnabled(true).withToxics(List.of()).withConnect(ConnectFault.NONE);
  }

  /** Returns a copy of this change with the listen address and upstream for a new proxy. */
  public ProxyChange withRoute(ListenAddress newListen, String newUpstream) {
    return new ProxyChange(
        name, Optional.of(newListen), Optional.of(newUpstream), enabled, toxics, connect, keepEnds);
  }

  /** Returns a copy of this change that enables or disables the proxy. */
  public ProxyChange withEnabled(boolean newEnabled) {
    return new ProxyChange(
        name, listen, upstream, Optional.of(newEnabled), toxics, connect, keepEnds);
  }

  /** Returns a copy of this change that replaces all toxics of the proxy. */
  public ProxyChange withToxics(List<ToxicSpec> newToxics) {
    return new ProxyChange(
        name, listen, upstream, enabled, Optional.of(newToxics), connect, keepEnds);
  }

  /** Returns a copy of this change that sets the fault for new connection attempts. */
  public ProxyChange withConnect(ConnectFault newConnect) {
    return new ProxyChange(
        name, listen, upstream, enabled, toxics, Optional.of(newConnect), keepEnds);
  }

  /**
   * Returns a copy of this change that sets whether new connections forward half-closes and resets
   * unchanged.
   */
  public ProxyChange withKeepEnds(boolean newKeepEnds) {
    return new ProxyChange(
        name, listen, upstream, enabled, toxics, connect, Optional.of(newKeepEnds));
  }
}
