package dev.ordeal.checkers.actions.internal;

import dev.ordeal.history.Op;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The stored form of an offending item together with the requests that contained its values. */
public final class SentBy {
  private static final String ITEM = "item";
  private static final String REQUESTS = "sent-by";

  private SentBy() {}

  /** Returns the stored form. Each request is the name and the input of an action. */
  public static Object of(Object item, List<List<Object>> requests) {
    return new TreeMap<>(Map.of(ITEM, item, REQUESTS, requests));
  }

  static @Nullable Object item(@Nullable Object stored) {
    return stored instanceof Map<?, ?> fields
            && fields.size() == 2
            && fields.containsKey(ITEM)
            && fields.containsKey(REQUESTS)
        ? fields.get(ITEM)
        : stored;
  }

  /** Returns the requests that a result lists for an item. */
  public static List<?> requests(Op result, @Nullable Object item) {
    for (Object stored : ObservedIds.items(result.value())) {
      if (stored instanceof Map<?, ?> fields && Objects.equals(item(stored), item)) {
        return ObservedIds.items(fields.get(REQUESTS));
      }
    }
    return List.of();
  }
}
