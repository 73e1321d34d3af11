package dev.ordeal.checkers.internal.endings;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Formats values and times for the warnings about operations whose outcome a client may have
 * recorded wrongly.
 */
public final class Excerpts {
  private static final int BRIEF = 2_000;

  private Excerpts() {}

  /** Returns a value as text, or its beginning if it is long. */
  public static String brief(@Nullable Object value) {
    var text = String.valueOf(value);
    return text.length() <= BRIEF ? text : text.substring(0, BRIEF) + "...";
  }

  /** Returns a time such as {@code 1.250s}. */
  public static String seconds(long nanos) {
    return String.format(Locale.ROOT, "%.3fs", nanos / 1e9);
  }
}
