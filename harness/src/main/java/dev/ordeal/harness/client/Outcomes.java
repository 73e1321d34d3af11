package dev.ordeal.harness.client;

import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.internal.ThrownCause;
import dev.ordeal.harness.internal.ThrownText;
import dev.ordeal.harness.interpreter.ClientContractException;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.Op;
import java.net.BindException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpTimeoutException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/**
 * Which exception means that an operation certainly did not happen (<em>fail</em>), and which that
 * nobody knows (<em>info</em>). An immutable table, put around a client:
 *
 * <pre>{@code
 * static final Outcomes OUTCOMES =
 *     Outcomes.standard().fail(QuotaException.class).reads("read");
 *
 * Client.Connector connector =
 *     OUTCOMES.connector(node -> {
 *       var shop = new ShopClient(node.address());
 *       return Client.on("read", op -> op.ok(shop.stock()))
 *           .on("order", op -> op.ok(shop.order(op.value())))
 *           .closing(shop);
 *     });
 * }</pre>
 *
 * <p>The class nearest to that of the exception counts; if the table has none of its classes, its
 * cause is asked, and so on. What is not in the table is info, which never accuses a sound system.
 *
 * <p>What {@link #standard} knows, from the documentation of the classes:
 *
 * <table>
 * <caption>Exceptions of the JDK</caption>
 * <tr><th>exception</th><th>means</th><th>because</th></tr>
 * <tr><td>{@link ConnectException}, {@link NoRouteToHostException}, {@link BindException}</td>
 *     <td>fail</td><td>there never was a connection</td></tr>
 * <tr><td>{@link UnknownHostException}, {@link UnresolvedAddressException}</td>
 *     <td>fail</td><td>there was no address to connect to</td></tr>
 * <tr><td>{@link HttpConnectTimeoutException}; {@link SocketTimeoutException} of a connect</td>
 *     <td>fail</td><td>the time ran out before there was a connection</td></tr>
 * <tr><td>{@link SSLHandshakeException}, {@link SSLPeerUnverifiedException}</td>
 *     <td>fail</td><td>a server reads no request before the handshake is done</td></tr>
 * <tr><td>{@link IllegalMonitorStateException}</td>
 *     <td>fail</td><td>who released the lock did not hold it</td></tr>
 * <tr><td>a definite {@link RpcException}</td>
 *     <td>fail</td><td>the node said so, or nothing was sent</td></tr>
 * <tr><td>{@link SocketTimeoutException}, {@link HttpTimeoutException}, {@link
 *     TimeoutException}</td><td>info</td><td>the request may still be on its way</td></tr>
 * <tr><td>{@link SocketException} (reset, broken pipe), {@link ClosedChannelException}</td>
 *     <td>info</td><td>the connection may have broken after the request was read</td></tr>
 * <tr><td>anything else</td><td>info</td><td></td></tr>
 * </table>
 *
 * <p>A client that tries again by itself may end with a refused connection although its first
 * attempt was carried out. If it says so by {@linkplain Throwable#getSuppressed suppressed}
 * exceptions, each of them must mean fail too; if it does not, switch its retries off, or list what
 * it throws with {@link #info}. The silent retries and redirects of {@link
 * java.net.HttpURLConnection} are recognized: a connection that is refused then means info.
 */
public final class Outcomes {
  private static final Outcomes STANDARD =
      new Outcomes(Map.of(), Set.of(), false, Optional.empty())
          .fail(ConnectException.class, NoRouteToHostException.class, BindException.class)
          .fail(UnknownHostException.class, UnresolvedAddressException.class)
          .fail(HttpConnectTimeoutException.class)
          .fail(SSLHandshakeException.class, SSLPeerUnverifiedException.class)
          .fail(IllegalMonitorStateException.class)
          .failIf(RpcException.class, RpcException::definite)
          .failIf(SocketTimeoutException.class, ThrownCause::isConnectFailure)
          .info(HttpTimeoutException.class, TimeoutException.class, InterruptedException.class)
          .info(SocketException.class, ClosedChannelException.class);

  private final Map<Class<?>, Predicate<Throwable>> rules;
  private final Set<String> reads;
  private final boolean failByDefault;
  private final Optional<Duration> limit;

  private Outcomes(
      Map<Class<?>, Predicate<Throwable>> rules,
      Set<String> reads,
      boolean failByDefault,
      Optional<Duration> limit) {
    this.rules = rules;
    this.reads = reads;
    this.failByDefault = failByDefault;
    this.limit = limit;
  }

  /** The JDK's own exceptions, and ours; see above. */
  public static Outcomes standard() {
    return STANDARD;
  }

  /** The same table, in which these mean that the operation certainly did not happen. */
  @SafeVarargs
  public final Outcomes fail(Class<? extends Throwable>... kinds) {
    return with(always -> true, kinds);
  }

  /** The same table, in which nobody knows what became of an operation that threw one of these. */
  @SafeVarargs
  public final Outcomes info(Class<? extends Throwable>... kinds) {
    return with(never -> false, kinds);
  }

  /**
   * The same table, in which this exception says itself what it means: {@code
   * failIf(SQLException.class, e -> "40001".equals(e.getSQLState()))}. If the condition does not
   * hold, nobody knows.
   */
  public <E extends Throwable> Outcomes failIf(Class<E> kind, Predicate<? super E> condition) {
    return with(thrown -> condition.test(kind.cast(thrown)), kind);
  }

  /** The same table, in which whatever it has no class for means fail instead of info. */
  public Outcomes failByDefault() {
    return new Outcomes(rules, reads, true, limit);
  }

  /**
   * The same table for functions that change nothing, such as {@code read}: they fail whenever they
   * were not answered, since nobody can tell an unanswered read from one that never was.
   */
  public Outcomes reads(String... fs) {
    var more = new HashSet<>(reads);
    more.addAll(Arrays.asList(fs));
    return new Outcomes(rules, Set.copyOf(more), failByDefault, limit);
  }

  /**
   * The same table, for clients that are given up when their library takes longer: to connect, or
   * to carry out an operation, of which nobody knows then. Holds for what {@link #connector} opens.
   * Clients that never block have time-outs of their own.
   */
  public Outcomes within(Duration limit) {
    return new Outcomes(rules, reads, failByDefault, Optional.of(limit));
  }

  /** How an op ended that threw this: failed or info, with what was thrown as the reason. */
  public Op completion(Op op, Throwable thrown) {
    var what = ThrownText.unwrapped(thrown);
    if (what instanceof VirtualMachineError fatal) {
      throw fatal;
    }
    if (what instanceof ClientContractException broken) {
      throw broken;
    }
    var why = ThrownText.of(what);
    boolean isFail = isFail(thrown);
    var cause = ThrownCause.of(thrown).orElse(isFail ? FailureCause.REJECTED : FailureCause.ERROR);
    return isFail || reads.contains(op.f()) ? op.fail(cause, why) : op.info(cause, why);
  }

  /** Whether this means that what threw it certainly did not happen. */
  public boolean isFail(Throwable thrown) {
    return !ThrownCause.isFromSecondRequest(thrown)
        && isFail(thrown, Collections.newSetFromMap(new IdentityHashMap<>()));
  }

  private boolean isFail(Throwable thrown, Set<Throwable> seen) {
    for (var next = thrown; next != null && seen.add(next); next = next.getCause()) {
      // What other attempts of the same operation came to.
      if (!Arrays.stream(next.getSuppressed()).allMatch(other -> isFail(other, seen))) {
        return false;
      }
      var rule = rule(next.getClass());
      if (rule != null) {
        return rule.test(next);
      }
    }
    return failByDefault;
  }

  private @Nullable Predicate<Throwable> rule(Class<?> kind) {
    for (Class<?> nearest = kind; nearest != null; nearest = nearest.getSuperclass()) {
      var rule = rules.get(nearest);
      if (rule != null) {
        return rule;
      }
    }
    return null;
  }

  /**
   * The client, whose exceptions end operations as this table says. It is used again after an
   * operation that failed: if it holds a connection, which may have broken, use {@link #connector}.
   */
  public Client around(Client client) {
    return client instanceof AsyncClient async
        ? new JudgedAsyncClient(this, async)
        : new JudgedClient(this, client, null);
  }

  /**
   * Opens clients whose exceptions end operations as this table says. One that has thrown is
   * closed, and another one opened for the next operation of its process: no answer that comes late
   * is taken for that to a later question.
   *
   * <p>Closing a client may free its lock. So if {@code release} throws a definite failure after a
   * successful {@code acquire}, it is retried on the same client. If that does not succeed either,
   * the client is closed and the release is indeterminate. After an indeterminate {@code acquire}
   * or {@code release}, the client stays open for further releases, and for nothing else.
   */
  public Client.Connector connector(Client.Connector connector) {
    Client.Connector opening =
        node ->
            limit.isPresent()
                ? TimedClient.open(connector, node, limit.get())
                : connect(connector, node);
    return node -> {
      Client first = opening.connect(node);
      return first instanceof AsyncClient
          ? around(first)
          : new JudgedClient(this, first, () -> opening.connect(node));
    };
  }

  static Client connect(Client.Connector connector, Node node) throws Exception {
    Client client = connector.connect(node);
    if (client == null) {
      throw new ClientContractException("the connector answered null for " + node.name());
    }
    return client;
  }

  /** The completion that an answer stands for: a read that nobody answered has failed. */
  Op answered(Op op, Op answer) {
    if (answer == null) {
      throw new ClientContractException("the client answered null to " + op);
    }
    var cause = answer.cause();
    return cause != null && answer.type() == Op.Type.INFO && reads.contains(op.f())
        ? answer.fail(cause, String.valueOf(answer.error()))
        : answer;
  }

  private Outcomes with(Predicate<Throwable> rule, Class<?>... kinds) {
    var more = new HashMap<>(rules);
    for (Class<?> kind : kinds) {
      more.put(kind, rule);
    }
    return new Outcomes(Map.copyOf(more), reads, failByDefault, limit);
  }
}
