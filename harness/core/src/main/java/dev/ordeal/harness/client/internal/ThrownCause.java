package dev.ordeal.harness.client.internal;

import dev.ordeal.harness.client.RpcException;
import dev.ordeal.history.FailureCause;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.net.http.HttpConnectTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.ConcurrentModificationException;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLPeerUnverifiedException;

/** Derives the cause of a failed or indeterminate operation from the class of its exception. */
public final class ThrownCause {
  private static final List<Class<?>> NOT_SENT =
      List.of(
          ConnectException.class,
          NoRouteToHostException.class,
          BindException.class,
          UnknownHostException.class,
          UnresolvedAddressException.class,
          HttpConnectTimeoutException.class,
          SSLHandshakeException.class,
          SSLPeerUnverifiedException.class);

  private static final List<Class<?>> NO_RESPONSE =
      List.of(IOException.class, TimeoutException.class, InterruptedException.class);

  /** These are thrown by a mistake in a program, and do not describe a state of the system. */
  private static final List<Class<?>> DEFECTS =
      List.of(
          NullPointerException.class,
          ClassCastException.class,
          IndexOutOfBoundsException.class,
          IllegalArgumentException.class,
          NoSuchElementException.class,
          UnsupportedOperationException.class,
          ArithmeticException.class,
          ConcurrentModificationException.class,
          MatchException.class,
          AssertionError.class,
          LinkageError.class);

  private static final Set<String> AFTER_SENDING = Set.of("parseHTTP", "followRedirect");

  private ThrownCause() {}

  /**
   * Returns the cause, or empty if the exception chain shows no network or RPC failure, and no
   * programming error.
   */
  public static Optional<FailureCause> of(Throwable thrown) {
    if (thrown instanceof RpcException alone && alone.getCause() == null) {
      return Optional.of(alone.failureCause());
    }
    var chain = chain(thrown);
    if (isFromSecondRequest(thrown)) {
      return Optional.of(FailureCause.NO_RESPONSE);
    }
    for (Throwable link : chain) {
      if (link instanceof RpcException rpc) {
        return Optional.of(rpc.failureCause());
      }
      if (isConnectFailure(link)) {
        return Optional.of(
            wasSentEarlier(chain) ? FailureCause.NO_RESPONSE : FailureCause.NOT_SENT);
      }
    }
    if (chain.stream().anyMatch(link -> isOneOf(NO_RESPONSE, link))) {
      return Optional.of(FailureCause.NO_RESPONSE);
    }
    return isDefect(ThrownText.unwrapped(thrown).getClass())
        ? Optional.of(FailureCause.CLIENT_DEFECT)
        : Optional.empty();
  }

  /** Returns whether an exception of this class indicates a programming error. */
  public static boolean isDefect(Class<?> kind) {
    return DEFECTS.stream().anyMatch(defect -> defect.isAssignableFrom(kind));
  }

  /** Returns whether this exception, regardless of its causes, was thrown while connecting. */
  public static boolean isConnectFailure(Throwable thrown) {
    // The JDK throws one class for "Connect timed out" and "Read timed out".
    return thrown instanceof SocketTimeoutException
        ? String.valueOf(thrown.getMessage()).toLowerCase(Locale.ROOT).startsWith("connect")
        : isOneOf(NOT_SENT, thrown);
  }

  /**
   * Returns whether {@link java.net.HttpURLConnection} threw this while it silently repeated or
   * redirected a request that it had already sent. Only the stack trace shows that.
   */
  public static boolean isFromSecondRequest(Throwable thrown) {
    return chain(thrown).stream()
        .filter(ThrownCause::isConnectFailure)
        .flatMap(link -> Arrays.stream(link.getStackTrace()))
        .filter(frame -> frame.getClassName().startsWith("sun.net.www."))
        .anyMatch(frame -> AFTER_SENDING.contains(frame.getMethodName()));
  }

  /** Returns the exception and its causes, outermost first. */
  private static List<Throwable> chain(Throwable thrown) {
    Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    var chain = new ArrayList<Throwable>();
    for (var next = thrown; next != null && seen.add(next); next = next.getCause()) {
      chain.add(next);
    }
    return chain;
  }

  /** Libraries that retry attach the failures of earlier attempts as suppressed exceptions. */
  private static boolean wasSentEarlier(List<Throwable> chain) {
    return chain.stream()
        .flatMap(ThrownCause::otherAttempts)
        .anyMatch(earlier -> chain(earlier).stream().noneMatch(ThrownCause::isConnectFailure));
  }

  /** Returns the suppressed exceptions, except those with which Netty and Reactor add a trace. */
  public static Stream<Throwable> otherAttempts(Throwable thrown) {
    return Arrays.stream(thrown.getSuppressed())
        .filter(other -> other.getCause() != null || !isTrace(other));
  }

  private static boolean isTrace(Throwable suppressed) {
    String message = String.valueOf(suppressed.getMessage());
    return message.equals("Rethrowing promise failure cause")
        || message.equals("#block terminated with an error")
        || suppressed.getClass().getName().endsWith("FluxOnAssembly$OnAssemblyException");
  }

  private static boolean isOneOf(List<Class<?>> kinds, Throwable thrown) {
    return kinds.stream().anyMatch(kind -> kind.isInstance(thrown));
  }
}
