package dev.ordeal.harness.internal.links;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.Traffic;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A network made of Toxiproxy proxies: one for each one-way link between two nodes, and one for the
 * clients of each node. The server may run anywhere and is controlled with the Toxiproxy Java
 * client. Ordeal's server applies a change to several links atomically, whereas the original
 * Toxiproxy applies it link by link.
 *
 * <p>The proxy {@code n1->n2} carries the connections that n1 opens to n2. If nodes also respond on
 * accepted connections, data from n1 to n2 takes two paths: upstream through {@code n1->n2}, and
 * downstream through {@code n2->n1}. A fault of the link from n1 to n2 affects both paths:
 *
 * <ul>
 *   <li>{@link Network.Cut#BLACKHOLE} discards the upstream bytes of {@code n1->n2} and the
 *       downstream bytes of {@code n2->n1} ({@code timeout} toxics of 0).
 *   <li>{@link Network.Cut#REFUSE} disables {@code n1->n2}, which closes its connections and
 *       refuses new ones. On {@code n2->n1}, where n2 may still send, the downstream bytes are
 *       discarded, because TCP cannot refuse one direction of a connection.
 *   <li>Delays, bandwidth limits and resets apply to the same two paths ({@code latency}, {@code
 *       bandwidth} and {@code reset_peer} toxics, in whole milliseconds and kilobytes).
 * </ul>
 *
 * <p>Healing resets the connections that were cut, because they have lost bytes, so nodes must
 * reconnect. The proxy {@code clients->n1} carries the traffic between the clients and n1.
 */
public final class LinkMesh implements Network, AutoCloseable {

  private static final Duration BOUND = Duration.ofSeconds(10);
  private static final LinkState FREE = LinkState.UNTOUCHED;
  private static final LinkState UNSERVED = FREE.refuse();

  private final ControlApi control;
  private final OrdealApi api;
  private final JointChange joint;
  private final LinkProxies proxies;
  private final ProxyFaults faults;
  private final LinkLayout layout;
  private final List<Imposition> impositions = new ArrayList<>();
  private final Set<String> unserved = new LinkedHashSet<>();
  private boolean isJoint;
  private boolean closed;

  private LinkMesh(
      ControlAddress control, Collection<String> nodes, LinkLayout layout, Duration bound) {
    this.layout = layout;
    this.control = new ControlApi(control, bound);
    this.api = new OrdealApi(control, bound);
    this.joint = new JointChange(api);
    this.proxies = new LinkProxies(new LinkedHashSet<>(nodes));
    this.faults = new ProxyFaults(this.control, api, proxies);
  }

  /**
   * Creates the proxies on a running server.
   *
   * @param control the address of the server's HTTP API
   * @param nodes the names of the nodes, without spaces or slashes
   * @throws SetupFailure if the server does not respond or a proxy cannot listen
   */
  public static LinkMesh open(ControlAddress control, Collection<String> nodes, LinkLayout layout) {
    return open(control, nodes, layout, BOUND, true);
  }

  /** Creates the proxies with the given timeout, and with atomic changes only if requested. */
  static LinkMesh open(
      ControlAddress control,
      Collection<String> nodes,
      LinkLayout layout,
      Duration bound,
      boolean jointly) {
    var mesh = new LinkMesh(control, nodes, layout, bound);
    try {
      mesh.proxies.create(mesh.control, layout);
      mesh.isJoint = jointly && mesh.control.one("querying its features", mesh.api::isThere);
      if (mesh.isJoint) {
        mesh.control.one("configuring the link proxies", mesh::keepEnds);
      }
      return mesh;
    } catch (IllegalStateException failure) {
      mesh.control.close();
      throw new SetupFailure(String.valueOf(failure.getMessage()), failure);
    }
  }

  /**
   * Creates the proxies for the ports that the layout has gained, and applies the active faults of
   * links to them. Active {@linkplain Disturbance.OfConnections connection faults} miss them.
   */
  public synchronized void addPorts() {
    proxies.create(control, layout);
    if (isJoint) {
      control.one("configuring the link proxies", this::keepEnds);
    }
    var touched = new LinkedHashSet<Link>();
    impositions.forEach(imposition -> touched.addAll(imposition.touches()));
    if (!touched.isEmpty()) {
      become("applying the active faults to new ports", states(touched));
    }
  }

  private boolean keepEnds() throws IOException {
    joint.keepEnds(proxies.byName().keySet());
    return true;
  }

  /** Returns the TLS settings of the proxies. The original Toxiproxy has none. */
  public ProxyTls tls() {
    return new ProxyTls(control, api, proxies);
  }

  /**
   * Returns {@code http} for each link whose main port has carried HTTP, or {@code https} for TLS.
   */
  public Map<Link, String> schemes() {
    var main = new LinkedHashMap<String, Link>();
    proxies
        .links(any -> true)
        .forEach(link -> main.put(proxies.one(link, LinkLayout.FIRST).name(), link));
    var schemes = new LinkedHashMap<Link, String>();
    ProxyObstacle.of(control, api, main)
        .forEach(one -> one.scheme().ifPresent(scheme -> schemes.put(one.link(), scheme)));
    return schemes;
  }

  /** Returns the address of a link's proxy. {@code from} may be {@link #CLIENTS}. */
  public HostPort listening(String from, String to) {
    return listening(from, to, LinkLayout.FIRST);
  }

  /** Returns the address of a link's proxy for the named port. */
  public HostPort listening(String from, String to, String port) {
    return proxies.one(new Link(from, to), port).listen();
  }

  /**
   * Returns an observer that reports which links the system under test uses. Returns empty if the
   * server is the original Toxiproxy, which does not report traffic.
   *
   * @param direct finds the pairs of nodes whose connections bypass the proxies
   */
  public Optional<Traffic> traffic(Supplier<Set<Link>> direct) {
    return known(direct).map(Traffic.class::cast);
  }

  Optional<ProxyRequests.Server> server() {
    return Optional.of(new ProxyRequests.Server(control, api, proxies)).filter(any -> isJoint);
  }

  Optional<ProxyTraffic> known(Supplier<Set<Link>> direct) {
    return isJoint
        ? Optional.of(new ProxyTraffic(control, api, proxies::linkOf, direct))
        : Optional.empty();
  }

  /**
   * Registers the source ports of probes, so that probes are not counted as the system's traffic.
   * This has no effect with the original Toxiproxy.
   *
   * @param ports the local ports from which only probes will connect
   */
  public void probesComeFrom(Collection<Integer> ports) {
    known(Set::of).ifPresent(traffic -> traffic.probesComeFrom(ports));
  }

  /**
   * Points all proxies that forward to a node, including the clients' proxy, at a new address, and
   * closes their connections.
   */
  public void moveTo(String node, HostPort upstream) {
    moveTo(node, LinkLayout.FIRST, upstream);
  }

  /** Redirects all links to a node's named port to a new address, and closes their connections. */
  public synchronized void moveTo(String node, String port, HostPort upstream) {
    each(
        "redirecting the links of " + node + " to " + upstream,
        proxies.links(link -> link.to().equals(node)).stream().map(link -> proxies.one(link, port)),
        proxy -> proxy.moveTo(upstream));
  }

  /**
   * Closes the connections from all nodes to the given node, as its kernel would when it dies. A
   * container's network interface disappears with the container, so its peers may never receive a
   * reset and would wait for minutes.
   */
  public synchronized void drop(String node) {
    var links = proxies.links(link -> link.to().equals(node) && !link.from().equals(CLIENTS));
    each("closing the connections to " + node, ofAll(links), LinkProxy::drop);
  }

  private Stream<LinkProxy> ofAll(Collection<Link> links) {
    return links.stream().flatMap(link -> proxies.of(link).stream());
  }

  /** An operation on one proxy. */
  private interface ApiAction {
    void to(LinkProxy proxy) throws IOException;
  }

  private void each(String what, Stream<LinkProxy> all, ApiAction action) {
    var calls = new ArrayList<Callable<Boolean>>();
    all.forEach(proxy ->
        calls.add(() -> {
          action.to(proxy);
          return true;
        }));
    control.all(what, calls);
  }

  /**
   * Sets whether a node's proxy accepts client connections. While a node is down, connections
   * should be refused, as they would be without a proxy. If the proxy accepted them, requests that
   * never reached the node would be indeterminate instead of failed.
   */
  public synchronized void serveClients(String node, boolean serve) {
    var link = new Link(CLIENTS, node);
    proxies.of(link);
    if (serve) {
      unserved.remove(node);
    } else {
      unserved.add(node);
    }
    become((serve ? "opening" : "closing") + " the clients' link to " + node, states(Set.of(link)));
  }

  /** Returns whether this mesh has a proxy for a link or for its reverse. */
  boolean concerns(Link link) {
    return proxies.isThere(link) || proxies.isThere(back(link));
  }

  @Override
  public Optional<String> objection(Disturbance disturbance) {
    return disturbance instanceof Disturbance.OfConnections && !isJoint
        ? Optional.of("the original Toxiproxy does not have this fault; use ProxyServer.embedded()")
        : Optional.empty();
  }

  @Override
  public Optional<String> objection(Set<Link> links, Disturbance disturbance) {
    return disturbance instanceof Disturbance.OfConnections
            && links.stream().noneMatch(proxies::isThere)
        ? Optional.of(
            "no connection on these links passes through a proxy; name the side that opens the"
                + " connections first, as in Shape.link(\"app\", \"db\")")
        : objection(disturbance);
  }

  @Override
  public synchronized Imposed impose(Set<Link> links, Disturbance disturbance) {
    if (disturbance instanceof Disturbance.OfConnections fault) {
      return faults.impose(links, fault);
    }
    links.stream().filter(link -> !concerns(link)).forEach(proxies::of);
    var imposition = new Imposition(Set.copyOf(links), disturbance);
    impositions.add(imposition);
    become("injecting a network fault", states(imposition.touches()));
    return () -> lift(imposition);
  }

  private synchronized void lift(Imposition imposition) {
    if (closed || !impositions.remove(imposition)) {
      return;
    }
    var states = states(imposition.touches());
    become("healing links", states);
    verify(states);
  }

  /** An active disturbance of some links. It is compared by identity. */
  private static final class Imposition {
    private final Set<Link> links;
    private final Disturbance disturbance;

    Imposition(Set<Link> links, Disturbance disturbance) {
      this.links = links;
      this.disturbance = disturbance;
    }

    /** Returns the links whose proxies this disturbance changes: its links and their reverses. */
    Set<Link> touches() {
      return links.stream()
          .flatMap(link -> Stream.of(link, back(link)))
          .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    LinkState on(Link link, LinkState state) {
      var changed = links.contains(link) ? state.upstream(disturbance) : state;
      return links.contains(back(link)) ? changed.downstream(disturbance) : changed;
    }
  }

  private static Link back(Link link) {
    return new Link(link.to(), link.from());
  }

  /** Computes the desired state of each link from all active disturbances. */
  private Map<Link, LinkState> states(Set<Link> links) {
    var states = new LinkedHashMap<Link, LinkState>();
    for (Link link : links.stream().filter(proxies::isThere).toList()) {
      var state = unserved.contains(link.to()) && link.from().equals(CLIENTS) ? UNSERVED : FREE;
      for (Imposition imposition : impositions) {
        state = imposition.on(link, state);
      }
      states.put(link, state);
    }
    return states;
  }

  private void become(String what, Map<Link, LinkState> wanted) {
    reportClients(wanted, true);
    if (isJoint) {
      becomeJointly(what, wanted);
    } else {
      becomeOneByOne(what, wanted);
    }
    reportClients(wanted, false);
  }

  private void reportClients(Map<Link, LinkState> wanted, boolean isRefused) {
    wanted.forEach((link, state) -> {
      if (link.from().equals(CLIENTS) && state.refused() == isRefused) {
        layout.clientsRefused(link.to(), isRefused);
      }
    });
  }

  private void becomeOneByOne(String what, Map<Link, LinkState> wanted) {
    var changes = byProxy(wanted);
    each(
        what,
        changes.keySet().stream(),
        proxy -> proxy.become(Objects.requireNonNull(changes.get(proxy))));
  }

  private Map<LinkProxy, LinkState> byProxy(Map<Link, LinkState> wanted) {
    var states = new LinkedHashMap<LinkProxy, LinkState>();
    wanted.forEach((link, state) -> proxies.of(link).forEach(proxy -> states.put(proxy, state)));
    return states;
  }

  private void becomeJointly(String what, Map<Link, LinkState> wanted) {
    var changes = byProxy(wanted);
    changes.keySet().forEach(LinkProxy::changing);
    control.one(
        what,
        () -> {
          joint.make(changes);
          return true;
        });
    changes.forEach(LinkProxy::changed);
  }

  @Override
  public synchronized void heal() {
    impositions.clear();
    faults.heal();
    var touched = proxies.links(link -> proxies.of(link).stream().anyMatch(LinkProxy::touched));
    var states = states(new LinkedHashSet<>(touched));
    if (!states.isEmpty()) {
      become("healing links", states);
      verify(states);
    }
  }

  /** Checks with the server that the healed links are enabled and have no toxics left. */
  private void verify(Map<Link, LinkState> states) {
    var free = new LinkedHashMap<String, LinkProxy>();
    ofAll(states.keySet().stream().filter(link -> FREE.equals(states.get(link))).toList())
        .forEach(proxy -> free.put(proxy.name(), proxy));
    var calls = new ArrayList<Callable<List<String>>>();
    calls.add(() -> disabled(free.keySet()));
    free.values().forEach(proxy -> calls.add(proxy::remaining));
    var left =
        control.all("verifying the healed links", calls).stream().flatMap(List::stream).toList();
    if (!left.isEmpty()) {
      throw new IllegalStateException(
          "the links are not healed: the Toxiproxy server still lists " + left);
    }
  }

  private List<String> disabled(Set<String> names) throws IOException {
    return control.client().getProxies().stream()
        .filter(proxy -> names.contains(proxy.getName()) && !proxy.isEnabled())
        .map(proxy -> proxy.getName() + " as disabled")
        .toList();
  }

  /** Deletes the proxies. It is not an error if the server is already gone. Idempotent. */
  @Override
  public synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    faults.close();
    try {
      each("deleting the proxies", ofAll(proxies.links(link -> true)), LinkProxy::delete);
    } catch (IllegalStateException gone) {
      System.getLogger(LinkMesh.class.getName())
          .log(
              System.Logger.Level.DEBUG,
              "could not delete the Toxiproxy proxies while closing the cluster",
              gone);
    } finally {
      control.close();
    }
  }
}
