package dev.ordeal.checkers.services.internal;

import dev.ordeal.checkers.internal.budget.Budget;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A fast test that a read contains only elements that were written, and each once. Every read of a
 * growing collection repeats all earlier elements, so this test dominates the check. Not
 * thread-safe.
 */
final class ExpectedElements {
  private final Map<Object, Element> elements = new HashMap<>();

  private static final class Element {
    /** When the first operation began that may have written it. */
    private final long since;

    private @Nullable ClientOperation lastRead;

    Element(long since) {
      this.since = since;
    }
  }

  ExpectedElements(Sources sources) {
    sources
        .all()
        .forEach((value, adds) ->
            adds.stream()
                .filter(add -> !add.isFailed())
                .mapToLong(ClientOperation::begin)
                .min()
                .ifPresent(since -> elements.put(value, new Element(since))));
  }

  /** Returns whether each element of a read has a source, and appears once. */
  @SuppressWarnings("ReferenceEquality")
  boolean explain(ClientOperation read) {
    Budget.spend(1);
    long end = read.end();
    for (Object value : read.items()) {
      Element element = elements.get(value);
      if (element == null || element.since > end || element.lastRead == read) {
        return false;
      }
      element.lastRead = read;
    }
    return true;
  }
}
