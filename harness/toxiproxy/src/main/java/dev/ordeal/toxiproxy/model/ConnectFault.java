package dev.ordeal.toxiproxy.model;

import java.time.Duration;
import java.util.Locale;

/**
 * A fault that affects new connection attempts to a proxy. Open connections are unaffected.
 *
 * @param delay the delay of a {@link Kind#SLOW} fault; zero for every other kind
 */
public record ConnectFault(Kind kind, Duration delay) {
  /** No fault: connections are accepted normally. */
  public static final ConnectFault NONE = new ConnectFault(Kind.NONE, Duration.ZERO);

  /** A kind of connect fault. */
  public enum Kind {
    /** Connections are accepted normally. */
    NONE,
    /** Connection attempts fail immediately with "connection refused". The port stays bound. */
    REFUSE,
    /** Connection attempts hang as if their packets were dropped (on Linux). */
    HANG,
    /** Connections are accepted, but the proxy connects to the upstream only after a delay. */
    SLOW,
    /** Connections are accepted and then reset (RST). */
    RESET;

    /** Returns the lower-case name that the API uses. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * Returns the connect fault with the given API name and delay.
   *
   * @throws Refusal with status 400 if the kind is unknown, the delay is negative, or a kind other
   *     than {@code slow} has a delay
   */
  public static ConnectFault of(String kind, Duration delay) {
    for (Kind known : Kind.values()) {
      if (known.word().equals(kind)) {
        if (delay.isNegative() || (known != Kind.SLOW && !delay.isZero())) {
          throw Refusal.badRequest(
              "delay must be at least 0, and 0 unless connect is slow, but was "
                  + delay.toMillis());
        }
        return new ConnectFault(known, delay);
      }
    }
    throw Refusal.badRequest("connect must be one of none, refuse, hang, slow, reset, was " + kind);
  }
}
