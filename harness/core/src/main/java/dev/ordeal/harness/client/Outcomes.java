package dev.ordeal.harness.client;

import dev.ordeal.harness.client.internal.ThrownCause;
import dev.ordeal.harness.client.internal.ThrownText;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.internal.interpreter.ClientContractException;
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
 * An immutable table that classifies the exceptions of a client. An exception means either that the
 * operation definitely did not take effect ({@code fail}), or that its outcome is indeterminate
 * ({@code info}). Apply the table to a connector:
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
 * <p>The entry for the exception's class or its nearest superclass applies. If there is none, the
 * exception's cause is looked up, and so on. An exception without an entry means {@code info},
 * which never causes a false alarm.
 *
 * <p>An exception that indicates a programming error, such as a {@link NullPointerException} or an
 * {@link IllegalArgumentException}, also makes the run inconclusive. If your library throws such an
 * exception by design, list its class with {@link #fail} or {@link #info}.
 *
 * <p>{@link #standard} has these entries, based on the documentation of the classes:
 *
 * <table>
 * <caption>Standard classification of exceptions</caption>
 * <tr><th>exception</th><th>outcome</th><th>reason</th></tr>
 * <tr><td>{@link ConnectException}, {@link NoRouteToHostException}, {@link BindException}</td>
 *     <td>fail</td><td>no connection was established</td></tr>
 * <tr><td>{@link UnknownHostException}, {@link UnresolvedAddressException}</td>
 *     <td>fail</td><td>there was no address to connect to</td></tr>
 * <tr><td>{@link HttpConnectTimeoutException}; {@link SocketTimeoutException} while connecting</td>
 *     <td>fail</td><td>the timeout expired before a connection was established</td></tr>
 * <tr><td>{@link SSLHandshakeException}, {@link SSLPeerUnverifiedException}</td>
 *     <td>fail</td><td>a server reads no request before the handshake is complete</td></tr>
 * <tr><td>{@link IllegalMonitorStateException}</td>
 *     <td>fail</td><td>the caller did not hold the lock that it tried to release</td></tr>
 * <tr><td>a definite {@link RpcException}</td>
 *     <td>fail</td><td>the node rejected the request, or nothing was sent</td></tr>
 * <tr><td>{@link SocketTimeoutException}, {@link HttpTimeoutException}, {@link
 *     TimeoutException}</td><td>info</td><td>the request may still be in flight</td></tr>
 * <tr><td>{@link SocketException} (reset, broken pipe), {@link ClosedChannelException}</td>
 *     <td>info</td><td>the connection may have failed after the request was read</td></tr>
 * <tr><td>anything else</td><td>info</td><td></td></tr>
 * </table>
 *
 * <p>A library that retries by itself may throw "connection refused" although its first attempt
 * took effect. If it reports earlier attempts as {@linkplain Throwable#getSuppressed suppressed}
 * exceptions, the outcome is {@code fail} only if each of them means {@code fail} too. If the
 * library does not report them, disable its retries, or list its exceptions with {@link #info}. The
 * silent retries and redirects of {@link java.net.HttpURLConnection} are recognised: a refused
 * connection then means {@code info}.
 *
 * <p>{@code HttpURLConnection} silently repeats a POST whose connection closed before the response,
 * so the write may be applied twice. To prevent that, call its {@code setFixedLengthStreamingMode}.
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

  /**
   * Returns the standard table, which covers the JDK's network exceptions and {@link RpcException}.
   * The class documentation lists its entries.
   */
  public static Outcomes standard() {
    return STANDARD;
  }

  /**
   * Returns a copy of this table in which the given exceptions mean {@code fail}: the operation
   * definitely did not take effect.
   */
  @SafeVarargs
  public final Outcomes fail(Class<? extends Throwable>... kinds) {
    return with(always -> true, kinds);
  }

  /**
   * Returns a copy of this table in which the given exceptions mean {@code info}: the operation may
   * or may not have taken effect.
   */
  @SafeVarargs
  public final Outcomes info(Class<? extends Throwable>... kinds) {
    return with(never -> false, kinds);
  }

  /**
   * Returns a copy of this table in which the given exception means {@code fail} if the condition
   * holds, and {@code info} otherwise. For example: {@code failIf(SQLException.class, e ->
   * "40001".equals(e.getSQLState()))}.
   */
  public <E extends Throwable> Outcomes failIf(Class<E> kind, Predicate<? super E> condition) {
    return with(thrown -> condition.test(kind.cast(thrown)), kind);
  }

  /**
   * Returns a copy of this table in which any exception that the table does not list means {@code
   * fail}: the operation definitely did not take effect. By default, such an exception means {@code
   * info}.
   */
  public Outcomes failByDefault() {
    return new Outcomes(rules, reads, true, limit);
  }

  /**
   * Returns a copy of this table that treats the given functions, such as {@code read}, as
   * read-only. A read-only operation without a response is recorded as {@code fail} instead of
   * {@code info}, because it has no effect that another operation could observe.
   */
  public Outcomes reads(String... fs) {
    var more = new HashSet<>(reads);
    more.addAll(Arrays.asList(fs));
    return new Outcomes(rules, Set.copyOf(more), failByDefault, limit);
  }

  /**
   * Returns a copy of this table with a timeout for connecting and for each operation. A client
   * that exceeds the timeout is abandoned, and its operation in flight is indeterminate. By default
   * there is no timeout. The timeout applies only to blocking clients that {@link #connector}
   * opens; an {@link AsyncClient} needs its own timeouts.
   */
  public Outcomes within(Duration limit) {
    return new Outcomes(rules, reads, failByDefault, Optional.of(limit));
  }

  /**
   * Returns the completion for an operation that threw the given exception: {@code fail} or {@code
   * info}, with the exception as its error text. A {@link VirtualMachineError} or a {@link
   * ClientContractException} is rethrown.
   */
  public Op completion(Op op, Throwable thrown) {
    var what = ThrownText.unwrapped(thrown);
    if (what instanceof VirtualMachineError fatal) {
      throw fatal;
    }
    if (what instanceof ClientContractException broken) {
      throw broken;
    }
    var known =
        ThrownCause.of(thrown).filter(cause -> cause != FailureCause.CLIENT_DEFECT || !lists(what));
    // A handler that has failed after its request says nothing about that request's effect.
    boolean isFail = !known.equals(Optional.of(FailureCause.CLIENT_DEFECT)) && isFail(thrown);
    var cause = known.orElse(isFail ? FailureCause.REJECTED : FailureCause.ERROR);
    var why = ThrownText.of(what, cause);
    return isFail || reads.contains(op.f()) ? op.fail(cause, why) : op.info(cause, why);
  }

  /** An entry for a superclass such as {@code Exception} does not excuse a programming error. */
  private boolean lists(Throwable defect) {
    return rules.keySet().stream()
        .anyMatch(kind -> kind.isInstance(defect) && ThrownCause.isDefect(kind));
  }

  /** Returns whether the exception proves that the operation did not take effect. */
  public boolean isFail(Throwable thrown) {
    return !ThrownCause.isFromSecondRequest(thrown)
        && isFail(thrown, Collections.newSetFromMap(new IdentityHashMap<>()));
  }

  private boolean isFail(Throwable thrown, Set<Throwable> seen) {
    for (var next = thrown; next != null && seen.add(next); next = next.getCause()) {
      // Suppressed exceptions stand for other attempts of the same operation.
      if (!ThrownCause.otherAttempts(next).allMatch(other -> isFail(other, seen))) {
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
   * Wraps a client so that this table classifies its exceptions as {@code fail} or {@code info}.
   * The same client is used again after it has thrown. If an exception can leave the client's
   * connection broken, use {@link #connector} instead, which reconnects.
   */
  public Client around(Client client) {
    return client instanceof AsyncClient async
        ? new ClassifyingAsyncClient(this, async)
        : new ClassifyingClient(this, client, null);
  }

  /**
   * Wraps a connector so that this table classifies the exceptions of its clients. A client that
   * has thrown is closed, and a new one is opened for the next operation of the process. A late
   * response therefore cannot be mistaken for the response to a later request.
   *
   * <p>The lock operations {@code acquire} and {@code release} are treated specially, because
   * closing a client may free a lock that it holds. If {@code release} throws an exception that
   * means {@code fail} while the client holds a lock, the release is retried on the same client. If
   * the retries do not succeed either, the client is closed and the release is recorded as
   * indeterminate. After an indeterminate {@code acquire} or {@code release}, the client stays
   * open, but is used only for further releases.
   *
   * <p>Such a release is retried three times. A release that was never sent is recorded as {@code
   * fail}, and the client stays open.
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
          : new ClassifyingClient(this, first, () -> opening.connect(node));
    };
  }

  static Client connect(Client.Connector connector, Node node) throws Exception {
    Client client = connector.connect(node);
    if (client == null) {
      throw new ClientContractException("the connector returned null for " + node.name());
    }
    return client;
  }

  /** Returns the completion that a client returned, but turns an indeterminate read into a fail. */
  Op validated(Op op, Op completion) {
    if (completion == null) {
      throw new ClientContractException("the client returned null for " + op);
    }
    var cause = completion.cause();
    return cause != null && completion.type() == Op.Type.INFO && reads.contains(op.f())
        ? completion.fail(cause, String.valueOf(completion.error()))
        : completion;
  }

  private Outcomes with(Predicate<Throwable> rule, Class<?>... kinds) {
    var more = new HashMap<>(rules);
    for (Class<?> kind : kinds) {
      more.put(kind, rule);
    }
    return new Outcomes(Map.copyOf(more), reads, failByDefault, limit);
  }
}
