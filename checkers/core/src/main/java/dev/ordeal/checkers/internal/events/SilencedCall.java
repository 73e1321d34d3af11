package dev.ordeal.checkers.internal.events;

import dev.ordeal.checkers.internal.events.FaultTargets.Link;
import java.time.Duration;

/**
 * A request that a fault has left without a response, on a connection that its sender keeps open.
 *
 * @param protocol a word such as {@code postgresql}; empty if it is unknown
 * @param isUndetectable whether its packets are still acknowledged, unlike in a real silence
 */
public record SilencedCall(
    String from,
    String to,
    String protocol,
    String request,
    Wait waiting,
    Duration age,
    boolean isUndetectable) {
  /** What the protocol shows about the client. */
  public enum Wait {
    /** The connection is useless until the response arrives. */
    EXCLUSIVE,
    /** The client may have given up on the response, and kept the connection. */
    SHARED,
    /** The request may have no response, or block on purpose. */
    UNKNOWN
  }

  public Link link() {
    return new Link(from, to);
  }

  public boolean isSql() {
    return protocol.equals("postgresql") || protocol.equals("mysql");
  }
}
