package dev.ordeal.toxiproxy.internal.proxy;

import dev.ordeal.toxiproxy.internal.loop.EventLoop;
import dev.ordeal.toxiproxy.internal.loop.Timer;
import dev.ordeal.toxiproxy.internal.model.ConnectionFault;
import dev.ordeal.toxiproxy.internal.model.LastUse;
import dev.ordeal.toxiproxy.internal.model.Stream;
import dev.ordeal.toxiproxy.model.ConnectFault;
import dev.ordeal.toxiproxy.model.ConnectionView;
import dev.ordeal.toxiproxy.proxy.internal.requests.Call;
import dev.ordeal.toxiproxy.proxy.internal.requests.FaultScope;
import dev.ordeal.toxiproxy.proxy.internal.requests.LinkReport;
import dev.ordeal.toxiproxy.proxy.internal.tls.TlsContexts;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Supplier;

/**
 * Tracks the client connections of one proxy. Each connection is being delayed by a fault, is
 * waiting for the proxy to connect to the upstream server, or is established.
 */
final class Clients implements Connection.Owner {
  private static final Logger LOG = System.getLogger(Clients.class.getName());

  /** The current settings of the proxy, which apply to a newly accepted client. */
  record Terms(
      String listen,
      String upstream,
      boolean keepEnds,
      ConnectFault fault,
      Collection<PlacedToxic> toxics) {}

  /** The time of the last activity in each direction. */
  private record Use(Moment upstream, Moment downstream) {
    static Use begun(EventLoop loop) {
      return new Use(new Moment(loop), new Moment(loop));
    }
  }

  private static final int MOST_ENDED = 256;

  private final Resources resources;
  private final String proxy;
  private final long seed;
  private final Supplier<Terms> terms;
  private final Map<SocketChannel, Timer> heldUp = new HashMap<>();
  private final Map<SocketChannel, Dial> dials = new HashMap<>();
  private final Set<Connection> connections = new LinkedHashSet<>();
  private final Set<SilentConnection> silent = new LinkedHashSet<>();
  private final Deque<ConnectionView> ended = new ArrayDeque<>();
  private final ConnectionFaults faults;
  private final Use ofAll;
  private Optional<TlsContexts> tls = Optional.empty();
  private final Map<Leftover, Long> ids = new LinkedHashMap<>();
  private long accepted;
  private long numbered;
  private int open;
  private int mostOpen;

  Clients(Resources resources, String proxy, Supplier<Terms> terms) {
    this.resources = resources;
    this.proxy = proxy;
    this.seed = Seeds.derive(resources.seed(), proxy.hashCode());
    this.terms = terms;
    this.faults = new ConnectionFaults(seed);
    this.ofAll = Use.begun(resources.loop());
  }

  /** Handles a newly accepted client according to the active connect fault. */
  void accept(SocketChannel client) {
    Use use = isProbe(client) ? Use.begun(resources.loop()) : ofAll;
    use.upstream().isNow();
    ConnectFault fault = terms.get().fault();
    if (fault.kind() == ConnectFault.Kind.RESET) {
      resources.events().add("connect_reset", proxy, "");
      reset(client);
    } else if (fault.kind() == ConnectFault.Kind.SLOW) {
      EventLoop loop = resources.loop();
      long due = loop.now() + fault.delay().toNanos();
      heldUp.put(client, loop.at(due, () -> admit(client, use)));
    } else {
      dial(client, use);
    }
  }

  private boolean isProbe(SocketChannel client) {
    return resources.traffic().isProbe(client.socket().getInetAddress(), client.socket().getPort());
  }

  private void admit(SocketChannel client, Use use) {
    heldUp.remove(client);
    dial(client, use);
  }

  private static void reset(SocketChannel client) {
    try {
      client.setOption(StandardSocketOptions.SO_LINGER, 0);
    } catch (IOException e) {
      LOG.log(Level.TRACE, "a client disconnected before it was reset", e);
    }
    EventLoop.closeQuietly(client);
  }

  private void dial(SocketChannel client, Use use) {
    long id = accepted++;
    String upstream = terms.get().upstream();
    Dial dial =
        Dial.start(
            resources,
            upstream,
            server -> join(client, server, id, use),
            reason -> hangUp(client, upstream, reason));
    dials.put(client, dial);
  }

  private void hangUp(SocketChannel client, String upstream, String reason) {
    resources.events().add("dial_failed", proxy, upstream + ": " + reason);
    dials.remove(client);
    dismiss(client);
  }

  /** With {@code keepEnds}, only the upstream server may end a stream normally. */
  private void dismiss(SocketChannel client) {
    if (terms.get().keepEnds()) {
      reset(client);
    } else {
      EventLoop.closeQuietly(client);
    }
  }

  private void join(SocketChannel client, Peer server, long id, Use use) {
    dials.remove(client);
    try {
      Terms now = terms.get();
      Connection connection =
          new Connection(
              resources, setup(now, id, use), Peer.of(resources.loop(), client), server, this);
      connections.add(connection);
      if (connection.isSubjectTo(faults)) {
        mostOpen = Math.max(mostOpen, ++open);
      }
      resources.events().add("connected", proxy, "connection " + id);
      now.toxics().forEach(connection::add);
      connection.start();
    } catch (IOException e) {
      dismiss(client);
      server.close();
    }
  }

  private Connection.Setup setup(Terms now, long id, Use use) {
    return new Connection.Setup(
        proxy,
        id,
        Seeds.derive(seed, id),
        resources.events().now(),
        now.keepEnds(),
        new LinkBytes(totals(Stream.UPSTREAM, now), use.upstream()),
        new LinkBytes(totals(Stream.DOWNSTREAM, now), use.downstream()),
        use.equals(ofAll) ? faults : new ConnectionFaults(seed),
        tls);
  }

  private Traffic.Totals totals(Stream stream, Terms now) {
    return resources.traffic().of(new Traffic.Labels(stream, proxy, now.listen(), now.upstream()));
  }

  /** Decrypts the TLS of new connections from now on. */
  void terminateTls(TlsContexts contexts) {
    tls = Optional.of(contexts);
  }

  ConnectionFaults faults() {
    return faults;
  }

  /** Adds a connection fault, unless one of this name is active. Probes are not affected. */
  void add(String name, ConnectionFault fault, FaultScope scope) {
    if (faults.has(name)) {
      return;
    }
    ConnectionFaults.Active active = faults.add(name, fault, scope);
    resources.events().add("fault_added", proxy, name + ": " + fault);
    if (active.isOfOpenConnections()) {
      var subject = connections.stream().filter(one -> one.isSubjectTo(faults)).toList();
      var taken = subject.stream().filter(one -> !one.exchanges().isSparedBy(active)).toList();
      taken.forEach(connection -> connection.exchanges().take(active, false));
      active.awaitRequest(subject.isEmpty() || taken.size() < subject.size());
    }
  }

  @Override
  public SilentConnection adopt(Peer client, Peer server, Expectation expected, Runnable whenUsed) {
    var adopted =
        new SilentConnection(resources.loop(), client, server, expected, whenUsed, silent::remove);
    silent.add(adopted);
    adopted.start();
    return adopted;
  }

  /** Closes the silent connections, which {@link #drop} and {@link #resetNow} leave open. */
  void closeSilent() {
    List.copyOf(silent).forEach(SilentConnection::reset);
  }

  @Override
  public void ended(Connection connection) {
    connections.remove(connection);
    ConnectionView view = connection.view();
    if (connection.isSubjectTo(faults)) {
      open--;
      faults.connectionEnded();
      ended.add(view);
      if (ended.size() > MOST_ENDED) {
        ended.remove();
      }
    }
    resources
        .events()
        .add(
            "disconnected",
            proxy,
            "connection %d %s; upstream %d of %d bytes, downstream %d of %d"
                .formatted(
                    view.id(),
                    view.state(),
                    view.upstream().sent(),
                    view.upstream().received(),
                    view.downstream().sent(),
                    view.downstream().received()));
  }

  /** Applies an action to every established connection. */
  void forEach(Consumer<Connection> action) {
    List.copyOf(connections).forEach(action);
  }

  /** Closes every connection immediately, including those that are not established yet. */
  void drop() {
    dials.values().forEach(Dial::cancel);
    dials.keySet().forEach(this::dismiss);
    dials.clear();
    heldUp.values().forEach(Timer::cancel);
    heldUp.keySet().forEach(this::dismiss);
    heldUp.clear();
    forEach(Connection::close);
    resources.loop().flushCloses();
  }

  /**
   * Resets every connection (RST on both sides), including those that are not established yet.
   *
   * @return the number of connections that were reset
   */
  int resetNow() {
    int count = connections.size() + dials.size() + heldUp.size();
    dials.values().forEach(Dial::cancel);
    dials.keySet().forEach(Clients::reset);
    dials.clear();
    heldUp.values().forEach(Timer::cancel);
    heldUp.keySet().forEach(Clients::reset);
    heldUp.clear();
    forEach(Connection::reset);
    resources.loop().flushCloses();
    return count;
  }

  /** Returns the established connections, oldest first. */
  List<ConnectionView> views() {
    return connections.stream().map(Connection::view).toList();
  }

  /** Returns the open connections and the last ones that ended, except those of probes. */
  List<ConnectionView> recent() {
    var all = new ArrayList<>(ended);
    connections.stream().filter(one -> one.isSubjectTo(faults)).forEach(one -> all.add(one.view()));
    return all;
  }

  /** Returns when a client other than a probe last used the proxy. */
  LastUse lastUse() {
    var pending =
        leftovers().keySet().stream()
            .flatMap(one -> one.pending().stream())
            .flatMap(one -> at(one.since()).stream())
            .toList();
    return new LastUse(
        proxy,
        at(ofAll.upstream()),
        at(ofAll.downstream()),
        pending,
        ofAll.upstream().count(),
        silent.stream().filter(SilentConnection::isUndetectable).count());
  }

  long[] takeArrivals() {
    return ofAll.upstream().takeTimes();
  }

  private Optional<Instant> at(Moment moment) {
    OptionalLong last = moment.last();
    return last.isEmpty() ? Optional.empty() : Optional.of(resources.events().at(last.getAsLong()));
  }

  /** Returns the leftovers with their ids. */
  private Map<Leftover, Long> leftovers() {
    var all = new LinkedHashSet<Leftover>(silent);
    connections.forEach(one -> all.addAll(one.exchanges().leftovers()));
    ids.keySet().retainAll(all);
    all.forEach(one -> ids.computeIfAbsent(one, any -> numbered++));
    return ids;
  }

  void endLeftovers(LongPredicate which, Consumer<Leftover> end) {
    leftovers().entrySet().stream()
        .filter(one -> which.test(one.getValue()))
        .map(Map.Entry::getKey)
        .toList()
        .forEach(end);
    resources.loop().flushCloses();
  }

  LinkReport report() {
    var unanswered = new ArrayList<LinkReport.Unanswered>();
    leftovers()
        .forEach((one, id) ->
            one.pending()
                .filter(call -> faults.calls().waitOf(call.call()) != Call.Wait.BLOCKING)
                .ifPresent(call -> unanswered.add(view(id, call))));
    return new LinkReport(
        proxy, faults.calls().rows(), mostOpen, ids.size(), unanswered, faults.held());
  }

  void beginLoad() {
    faults.calls().beginLoad();
  }

  private LinkReport.Unanswered view(long id, Leftover.Pending one) {
    long millis =
        TimeUnit.NANOSECONDS.toMillis(resources.loop().now() - one.since().last().orElseThrow());
    return new LinkReport.Unanswered(
        id,
        one.protocol(),
        faults.calls().nameOf(one.call()),
        faults.calls().waitOf(one.call()),
        millis,
        one.isUndetectable());
  }
}
