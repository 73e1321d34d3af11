package dev.ordeal.systems.service;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The options that were given to an example system, by name. Reading an option consumes it, so read
 * each only once.
 */
public final class Options {
  private final Map<String, String> left;
  private final TreeSet<String> known = new TreeSet<>();

  /** Creates a copy of the given option values, by name. */
  public Options(Map<String, String> options) {
    left = new TreeMap<>(options);
  }

  /** Returns the value of an option, or {@code otherwise} if it was not given. */
  public String text(String name, String otherwise) {
    known.add(name);
    String text = left.remove(name);
    return text == null ? otherwise : text;
  }

  /**
   * Returns an option as a duration in milliseconds, or {@code otherwise} milliseconds if it was
   * not given.
   *
   * @throws IllegalArgumentException if the value is not a positive integer
   */
  public Duration millis(String name, long otherwise) {
    return Duration.ofMillis(positive(name, otherwise, "a positive number of milliseconds"));
  }

  /**
   * Returns an option as a count, or {@code otherwise} if it was not given. Larger values are
   * capped at {@link Integer#MAX_VALUE}.
   *
   * @throws IllegalArgumentException if the value is not a positive integer
   */
  public int count(String name, int otherwise) {
    return Math.toIntExact(
        Math.min(Integer.MAX_VALUE, positive(name, otherwise, "a positive integer")));
  }

  private long positive(String name, long otherwise, String expected) {
    known.add(name);
    String text = left.remove(name);
    if (text == null) {
      return otherwise;
    }
    try {
      long number = Long.parseLong(text);
      if (number > 0) {
        return number;
      }
    } catch (NumberFormatException e) {
      // Falls through to the exception below.
    }
    throw new IllegalArgumentException(
        "option " + name + " must be " + expected + ", but was " + text);
  }

  /**
   * Rejects any option that has not been read. Call this after reading all supported options.
   *
   * @param system the system's name, for the error message
   * @throws IllegalArgumentException if an unknown option was given
   */
  public void refuseOthers(String system) {
    if (!left.isEmpty()) {
      throw new IllegalArgumentException(
          "unknown option "
              + left.keySet().iterator().next()
              + "; "
              + system
              + " has "
              + String.join(", ", known));
    }
  }
}
