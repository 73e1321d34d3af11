package dev.ordeal.systems.replicated;

import dev.ordeal.systems.port.MalformedBodyException;
import dev.ordeal.systems.port.WrittenOnce;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Estimates how many bytes a value takes when it is encoded as JSON. A log entry that is too large
 * for a message could not be replicated and would block all later entries permanently, so it must
 * be kept out of the replicated log.
 */
public final class Weight {
  /**
   * The maximum size of a command in the replicated log, in bytes. It is half the maximum length of
   * a message, which is sent as one line of JSON.
   */
  public static final int MOST = 1 << 19;

  /** The maximum nesting depth of a command. Messages add a few more levels around it. */
  private static final int DEPTH = 80;

  private static final int NUMBER = 24;
  private static final int ESCAPED = 6;

  private Weight() {}

  /**
   * Returns an upper bound for the size of the data as JSON, in bytes. This method runs for every
   * message, so it uses a cheap estimate that may be far too high.
   */
  public static long atMost(@Nullable Object data) {
    if (data instanceof String text) {
      return 2 + (long) ESCAPED * text.length();
    } else if (data instanceof WrittenOnce known) {
      return known.weight(Weight::atMost);
    }
    long weight = 2;
    if (data instanceof Map<?, ?> fields) {
      for (Map.Entry<?, ?> field : fields.entrySet()) {
        weight += 2 + atMost(field.getKey()) + atMost(field.getValue());
      }
      return weight;
    } else if (data instanceof List<?> items) {
      for (Object item : items) {
        weight += 1 + atMost(item);
      }
      return weight;
    }
    return NUMBER;
  }

  /**
   * Validates a client request before it is put into the replicated log, and returns an upper bound
   * for its size as JSON, in bytes.
   *
   * @throws MalformedBodyException if the request is larger than {@link #MOST} or nested too deeply
   */
  public static long ofCommand(Map<String, @Nullable Object> request) {
    long weight = of(request, DEPTH);
    if (weight > MOST) {
      throw new MalformedBodyException("a request must not be longer than " + MOST + " bytes");
    }
    return weight;
  }

  /**
   * Returns the longest prefix of the items that fits into one message, but at least one item if
   * there is any.
   */
  public static List<Map<String, @Nullable Object>> fitting(
      Iterable<Map<String, @Nullable Object>> items) {
    var fitting = new ArrayList<Map<String, @Nullable Object>>();
    long weight = 0;
    for (Map<String, @Nullable Object> item : items) {
      weight += atMost(item);
      if (weight > MOST && !fitting.isEmpty()) {
        break;
      }
      fitting.add(item);
    }
    return fitting;
  }

  private static long of(@Nullable Object data, int depth) {
    if (depth == 0) {
      throw new MalformedBodyException("a request must not be nested deeper than " + DEPTH);
    }
    long weight = 2;
    if (data instanceof String text) {
      return weight + text(text);
    } else if (data instanceof Map<?, ?> fields) {
      for (Map.Entry<?, ?> field : fields.entrySet()) {
        weight += 2 + of(field.getKey(), depth) + of(field.getValue(), depth - 1);
      }
      return weight;
    } else if (data instanceof List<?> items) {
      for (Object item : items) {
        weight += 1 + of(item, depth - 1);
      }
      return weight;
    }
    return NUMBER;
  }

  private static long text(String text) {
    long weight = text.length();
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < ' ' || c == '"' || c == '\\' || c > '~') {
        weight += ESCAPED - 1;
      }
    }
    return weight;
  }
}
