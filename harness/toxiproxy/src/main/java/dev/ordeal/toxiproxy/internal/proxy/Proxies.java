package dev.ordeal.toxiproxy.internal.proxy;

import dev.ordeal.toxiproxy.internal.model.ConnectionFault;
import dev.ordeal.toxiproxy.internal.model.LastUse;
import dev.ordeal.toxiproxy.internal.model.Names;
import dev.ordeal.toxiproxy.internal.model.Obstacle;
import dev.ordeal.toxiproxy.internal.model.Passed;
import dev.ordeal.toxiproxy.internal.toxic.Toxic;
import dev.ordeal.toxiproxy.model.ConnectFault;
import dev.ordeal.toxiproxy.model.ConnectionView;
import dev.ordeal.toxiproxy.model.Event;
import dev.ordeal.toxiproxy.model.FullProxyView;
import dev.ordeal.toxiproxy.model.ProxyView;
import dev.ordeal.toxiproxy.model.Refusal;
import dev.ordeal.toxiproxy.model.ToxicSpec;
import dev.ordeal.toxiproxy.model.ToxicView;
import dev.ordeal.toxiproxy.proxy.ListenAddress;
import dev.ordeal.toxiproxy.proxy.ProxyChange;
import dev.ordeal.toxiproxy.proxy.internal.requests.FaultScope;
import dev.ordeal.toxiproxy.proxy.internal.requests.LinkReport;
import dev.ordeal.toxiproxy.proxy.internal.tls.TlsContexts;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/**
 * The registry of a Toxiproxy server's proxies, by name. Its methods implement the operations of
 * the HTTP API. Use it only on the event loop's thread. Each change is applied or rejected as a
 * whole, and no change waits for data to flow.
 */
public final class Proxies {
  /** The most times that {@link #takeArrivals} returns. Later ones are dropped. */
  public static final int MOST_ARRIVALS = 100_000;

  private final Resources resources;
  private final Map<String, Proxy> proxies = new TreeMap<>();

  /** Creates an empty set of proxies. */
  public Proxies(Resources resources) {
    this.resources = resources;
  }

  /** Returns all proxies, sorted by name. */
  public List<ProxyView> list() {
    return proxies.values().stream().map(Proxy::view).toList();
  }

  /**
   * Returns the proxy with the given name.
   *
   * @throws Refusal with status 404 if there is no such proxy
   */
  public ProxyView get(String name) {
    return proxy(name).view();
  }

  /**
   * Creates a proxy, which starts listening if {@code enable} is true.
   *
   * @throws Refusal with status 400 if the name is invalid, 409 if it is taken, or 500 if the
   *     address cannot be bound; no proxy is created
   */
  public ProxyView create(String name, ListenAddress listen, String upstream, boolean enable) {
    return create(name, listen, upstream, enable, List.of());
  }

  /**
   * Creates a proxy with toxics, which are active before it starts listening.
   *
   * @throws Refusal with status 400 if the name is invalid, 409 if it is taken, or 500 if the
   *     address cannot be bound; no proxy is created
   */
  public ProxyView create(
      String name, ListenAddress listen, String upstream, boolean enable, List<Toxic> toxics) {
    Names.addressable(name);
    if (proxies.containsKey(name)) {
      throw Refusal.exists("proxy");
    }
    Proxy proxy = new Proxy(resources, name, listen, upstream);
    proxy.toxics().become(toxics);
    if (enable) {
      proxy.update(Optional.empty(), Optional.empty(), true);
    }
    proxies.put(name, proxy);
    logEvent("proxy_created", proxy);
    return proxy.view();
  }

  private void logEvent(String what, Proxy proxy) {
    ProxyView view = proxy.view();
    resources.events().add(what, view.name(), view.listen() + " to " + view.upstream());
  }

  /**
   * Updates a proxy's listen address, upstream or enabled state. An empty argument leaves that
   * setting unchanged.
   *
   * @throws Refusal with status 404 if there is no such proxy, or 500 if the new address cannot be
   *     bound; nothing is changed
   */
  public ProxyView update(
      String name,
      Optional<ListenAddress> listen,
      Optional<String> upstream,
      Optional<Boolean> enable) {
    Proxy proxy = proxy(name);
    proxy.update(listen, upstream, enable.orElse(proxy.enabled()));
    return proxy.view();
  }

  /**
   * Creates or replaces a proxy with the given toxics. A proxy that already has this address and
   * upstream is kept, and its toxics are replaced unless the list is empty.
   *
   * @throws Refusal with status 500 if the address cannot be bound
   */
  public ProxyView populate(
      String name, ListenAddress listen, String upstream, boolean enable, List<Toxic> toxics) {
    Proxy existing = proxies.get(name);
    if (existing == null) {
      return create(name, listen, upstream, enable, toxics);
    }
    if (existing.same(listen, upstream)) {
      if (!toxics.isEmpty()) {
        existing.toxics().become(toxics);
      }
      return existing.view();
    }
    existing.stop();
    Proxy proxy = new Proxy(resources, name, listen, upstream);
    proxy.toxics().become(toxics);
    proxy.update(Optional.empty(), Optional.empty(), enable);
    proxies.put(name, proxy);
    logEvent("proxy_replaced", proxy);
    return proxy.view();
  }

  /**
   * Stops and deletes a proxy.
   *
   * @throws Refusal with status 404 if there is no such proxy
   */
  public void delete(String name) {
    Proxy proxy = proxy(name);
    proxy.stop();
    proxies.remove(name);
    logEvent("proxy_deleted", proxy);
  }

  /** Stops and deletes a proxy if it exists. */
  public void deleteIfThere(String name) {
    if (proxies.containsKey(name)) {
      delete(name);
    }
  }

  /**
   * Returns the toxics of a proxy, upstream ones first.
   *
   * @throws Refusal with status 404 if there is no such proxy
   */
  public List<ToxicView> toxics(String proxy) {
    return proxy(proxy).toxics().views();
  }

  /**
   * Returns one toxic of a proxy.
   *
   * @throws Refusal with status 404 if there is no such proxy or toxic
   */
  public ToxicView toxic(String proxy, String toxic) {
    return proxy(proxy).toxics().get(toxic).view();
  }

  /**
   * Adds a toxic at the end of the chain for its direction.
   *
   * @throws Refusal with status 404 if there is no such proxy, 400 if a setting is invalid, or 409
   *     if the name is taken
   */
  public ToxicView addToxic(String proxy, ToxicSpec spec) {
    Toxics toxics = proxy(proxy).toxics();
    Toxic toxic = Toxic.create(spec, toxics::has);
    toxics.add(toxic);
    return toxic.view();
  }

  /**
   * Updates an existing toxic with the settings in {@code spec}. Settings that {@code spec} omits
   * keep their values.
   *
   * @throws Refusal with status 404 if there is no such proxy or toxic, or 400 if a setting is
   *     invalid; nothing is changed
   */
  public ToxicView updateToxic(String proxy, String toxic, ToxicSpec spec) {
    Toxics toxics = proxy(proxy).toxics();
    Toxic changed = toxics.get(toxic).with(spec.toxicity(), spec.attributes());
    toxics.update(changed);
    return changed.view();
  }

  /**
   * Removes a toxic.
   *
   * @throws Refusal with status 404 if there is no such proxy or toxic
   */
  public void removeToxic(String proxy, String toxic) {
    proxy(proxy).toxics().remove(toxic);
  }

  /**
   * Enables a proxy and removes its toxics and its connect fault. Open connections are kept.
   *
   * @throws Refusal with status 404 if there is no such proxy, or 500 if the address cannot be
   *     bound
   */
  public void reset(String name, ListenAddress listen) {
    Proxy proxy = proxy(name);
    proxy.become(ConnectFault.NONE);
    proxy.update(proxy.enabled() ? Optional.empty() : Optional.of(listen), Optional.empty(), true);
    proxy.toxics().removeAll();
    proxy.clients().faults().clear();
  }

  /** Adds a connection fault of only some requests. */
  public void addFault(String name, List<String> on, ConnectionFault fault, FaultScope scope) {
    on.stream().map(this::proxy).toList().forEach(proxy -> proxy.clients().add(name, fault, scope));
  }

  /** Returns how much a connection fault has affected, for each proxy on which it is active. */
  public Map<String, Long> affectedBy(String fault) {
    Map<String, Long> affected = new TreeMap<>();
    proxies.values().stream()
        .filter(proxy -> proxy.clients().faults().has(fault))
        .forEach(proxy -> affected.put(proxy.name(), proxy.clients().faults().affected(fault)));
    return affected;
  }

  /** Returns the traffic that a connection fault has left unchanged, by proxy. */
  public Map<String, Passed> passedBy(String fault) {
    Map<String, Passed> passed = new TreeMap<>();
    proxies.forEach((name, proxy) ->
        proxy.clients().faults().passed(fault).ifPresent(one -> passed.put(name, one)));
    return passed;
  }

  /** Removes a connection fault, and returns what {@link #affectedBy} last returned. Idempotent. */
  public Map<String, Long> removeFault(String fault) {
    Map<String, Long> affected = affectedBy(fault);
    for (String name : affected.keySet()) {
      proxy(name).clients().faults().remove(fault);
      resources.events().add("fault_removed", name, fault);
    }
    return affected;
  }

  /**
   * Makes all the given proxies decrypt the TLS of new connections, or none.
   *
   * @throws Refusal with status 404 if a proxy does not exist
   */
  public void terminateTls(List<String> on, TlsContexts contexts) {
    on.stream().map(this::proxy).toList().forEach(proxy -> proxy.clients().terminateTls(contexts));
  }

  /** Returns whether each proxy has carried HTTP, and why HTTP faults missed its connections. */
  public Map<String, Obstacle> obstacles() {
    Map<String, Obstacle> all = new TreeMap<>();
    for (Proxy proxy : proxies.values()) {
      proxy.clients().faults().obstacles().report().ifPresent(one -> all.put(proxy.name(), one));
    }
    return all;
  }

  /**
   * Changes several proxies atomically. No data is read between the changes.
   *
   * @throws Refusal with status 400, 404 or 409 if a change is invalid, or 500 if an address cannot
   *     be bound; nothing is changed
   */
  public List<FullProxyView> change(List<ProxyChange> changes) {
    return new AtomicChange(resources, proxies)
        .apply(changes).stream().map(Proxy::fullView).toList();
  }

  /**
   * Returns all proxies, sorted by name. Each includes the settings that Ordeal adds to
   * Toxiproxy's, such as faults on connection attempts.
   */
  public List<FullProxyView> listFully() {
    return proxies.values().stream().map(Proxy::fullView).toList();
  }

  /** Returns all open connections, sorted by proxy name and then oldest first. */
  public List<ConnectionView> connections() {
    return proxies.values().stream().flatMap(proxy -> proxy.connections().stream()).toList();
  }

  /**
   * Returns the open connections of one proxy, oldest first.
   *
   * @throws Refusal with status 404 if there is no such proxy
   */
  public List<ConnectionView> connections(String name) {
    return proxy(name).connections();
  }

  /**
   * Resets every connection of a proxy immediately (RST on both sides).
   *
   * @return the number of connections that were reset
   * @throws Refusal with status 404 if there is no such proxy
   */
  public int resetConnections(String name) {
    return proxy(name).resetNow();
  }

  /**
   * Returns when each proxy was last used, sorted by name. Connections made by Ordeal's own probes
   * do not count.
   */
  public List<LastUse> lastUses() {
    return proxies.values().stream().map(Proxy::lastUse).toList();
  }

  /** Returns when clients used a proxy since the previous call, by {@link System#nanoTime}. */
  public long[] takeArrivals(String name) {
    return proxy(name).takeArrivals();
  }

  /** Returns each proxy's open connections and the last ones that ended, except those of probes. */
  public List<ConnectionView> recentConnections() {
    return proxies.values().stream().flatMap(proxy -> proxy.recentConnections().stream()).toList();
  }

  /**
   * Sets the source ports from which Ordeal's own probes connect, replacing the previous set.
   * Connections from these ports do not count as use of a proxy.
   */
  public void probesComeFrom(Set<Integer> ports) {
    // A probe that has timed out may still wait in a backlog, and must be recognised first.
    proxies.values().forEach(Proxy::acceptWaiting);
    resources.traffic().probesComeFrom(ports);
  }

  /**
   * Returns the current time by the server's clock, which also provides the timestamps that the API
   * reports.
   */
  public Instant now() {
    return resources.events().now();
  }

  /** Returns the retained events with a sequence number greater than {@code seq}. */
  public List<Event> eventsSince(long seq) {
    return resources.events().since(seq);
  }

  /** Returns the requests of each proxy. */
  public List<LinkReport> reports() {
    return proxies.values().stream().map(proxy -> proxy.clients().report()).toList();
  }

  /** Separates the names of later requests from those of a start. */
  public void beginLoad() {
    proxies.values().forEach(proxy -> proxy.clients().beginLoad());
  }

  /** Resets some of the silent or read-only connections of a proxy, or only ends their input. */
  public void endLeftovers(String name, LongPredicate ids, boolean resets) {
    proxy(name).clients().endLeftovers(ids, resets ? Leftover::reset : Leftover::hangUp);
  }

  private Proxy proxy(String name) {
    Proxy proxy = proxies.get(name);
    if (proxy == null) {
      throw Refusal.notFound("proxy");
    }
    return proxy;
  }
}
