package dev.ordeal.workloads.internal.actions;

import dev.ordeal.checkers.actions.internal.SentBy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The latest requests of one HTTP action. They stay in memory, and only lead from an offending item
 * to its actions. Thread-safe.
 */
final class Payloads {
  private static final int MOST_REQUESTS = 10_000;
  private static final int MOST_CHARACTERS = 1_000;
  private static final int MOST_SENDERS = 16;

  /** The witness shows only the first items. */
  private static final int TRACED_ITEMS = 3;

  private final Map<List<Object>, String> byRequest = new LinkedHashMap<>();

  synchronized void add(String kind, Object input, String payload) {
    byRequest.put(
        List.of(kind, input), payload.substring(0, Math.min(MOST_CHARACTERS, payload.length())));
    if (byRequest.size() > MOST_REQUESTS) {
      byRequest.remove(byRequest.keySet().iterator().next());
    }
  }

  /**
   * Returns offending items, in which those whose values several requests had are {@link SentBy}
   * them.
   */
  static List<?> traced(List<?> items, List<Payloads> actions) {
    var all = new ArrayList<@Nullable Object>(items);
    for (int i = 0; i < Math.min(TRACED_ITEMS, all.size()); i++) {
      Object item = all.get(i);
      var senders = senders(item, actions);
      if (item != null && senders.size() > 1) {
        all.set(
            i,
            SentBy.of(
                item, senders.subList(Math.max(0, senders.size() - MOST_SENDERS), senders.size())));
      }
    }
    return all;
  }

  /**
   * The first value that was sent selects the requests. Later ones narrow them down, as long as
   * several remain.
   */
  private static List<List<Object>> senders(@Nullable Object item, List<Payloads> actions) {
    Collection<?> values =
        item instanceof Map<?, ?> row
            ? row.values()
            : item instanceof List<?> cells ? cells : Collections.singleton(item);
    List<List<Object>> senders = List.of();
    for (Object value : values) {
      var some =
          actions.stream().flatMap(one -> one.containing(String.valueOf(value)).stream()).toList();
      var both = senders.stream().filter(Set.copyOf(some)::contains).toList();
      senders = senders.isEmpty() ? some : both.size() > 1 ? both : senders;
    }
    return senders;
  }

  private synchronized List<List<Object>> containing(String value) {
    var word =
        Pattern.compile("(?<!\\p{Alnum})" + Pattern.quote(value) + "(?!\\p{Alnum})").asPredicate();
    return byRequest.entrySet().stream()
        .filter(
            one -> !value.isBlank() && one.getValue().contains(value) && word.test(one.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }
}
