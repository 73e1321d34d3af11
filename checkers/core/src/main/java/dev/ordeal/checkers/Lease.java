package dev.ordeal.checkers;

import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Describes something that clients hold for a limited time, such as a lock, a session or
 * leadership.
 *
 * @param what its name in messages, such as {@code lock}
 * @param gained the function that grants it to a process when it succeeds
 * @param returned the function with which the process releases it
 * @param length the time after which it expires if the holder is unreachable; zero if unknown
 */
public record Lease(String what, String gained, String returned, Duration length) {
  /**
   * A map key in the input of a {@code release} operation. It marks a release on behalf of a
   * process that is not known to hold the lock, and its value is the number of that process.
   * Checkers treat such a release as having no effect, even if it completes with {@code ok}.
   */
  public static final String NON_HOLDER = "non-holder";

  /**
   * A map key in the result of an {@code acquire} operation, whose value is the name of the node
   * that holds the lock on behalf of the client. For the exclusive lock checkers, such a grant ends
   * when a fault ends that node's process, because its holder no longer exists.
   */
  public static final String HOLDER_NODE = "holder-node";

  /**
   * Creates a lease.
   *
   * @throws IllegalArgumentException if the length is negative
   */
  public Lease {
    if (length.isNegative()) {
      throw new IllegalArgumentException(
          "the length of a lease must not be negative, but was " + length);
    }
  }

  /**
   * Returns whether the input of a {@code release} operation has the key {@link #NON_HOLDER}, which
   * means that the releasing process is not known to hold the lock.
   */
  public static boolean isByNonHolder(@Nullable Object input) {
    return input instanceof Map<?, ?> fields && fields.containsKey(NON_HOLDER);
  }

  /** Returns a copy of this lease with the given length. */
  public Lease lasting(Duration newLength) {
    return new Lease(what, gained, returned, newLength);
  }
}
