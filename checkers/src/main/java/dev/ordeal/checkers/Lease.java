package dev.ordeal.checkers;

import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What clients hold for a time only, as data: a lock, a session, an office.
 *
 * @param what in a word: {@code lock}
 * @param gained the function whose ok gives it to a process
 * @param returned the function with which the process gives it back
 * @param length how long it lasts if nothing is heard of the holder; zero if nobody said
 */
public record Lease(String what, String gained, String returned, Duration length) {
  /**
   * The key that marks the input of a release for a process that is not known to hold the lock. Its
   * value is that process. Checkers give such a release no effect, even if it is ok.
   */
  public static final String NON_HOLDER = "non-holder";

  /** Refuses a negative length. */
  public Lease {
    if (length.isNegative()) {
      throw new IllegalArgumentException("a lease of " + length + ": give it more than 0");
    }
  }

  /** Returns whether the input of a release is marked with {@link #NON_HOLDER}. */
  public static boolean isByNonHolder(@Nullable Object input) {
    return input instanceof Map<?, ?> fields && fields.containsKey(NON_HOLDER);
  }

  /** The same, which lasts so long. */
  public Lease lasting(Duration newLength) {
    return new Lease(what, gained, returned, newLength);
  }
}
