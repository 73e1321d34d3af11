package dev.ordeal.checkers.services.internal;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.history.internal.Notation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An index from each value to the client operations that wrote it, such as the enqueues of a job.
 * Checkers use it to find out where a value that was read came from.
 */
public final class Sources {
  private final Map<Object, List<ClientOperation>> byValue = new LinkedHashMap<>();

  public Sources(List<ClientOperation> operations) {
    for (ClientOperation operation : operations) {
      Budget.spend(1);
      Object value = operation.input();
      if (value != null) {
        byValue.computeIfAbsent(value, any -> new ArrayList<>()).add(operation);
      }
    }
  }

  public Map<Object, List<ClientOperation>> all() {
    return byValue;
  }

  public List<ClientOperation> of(Object value) {
    return byValue.getOrDefault(value, List.of());
  }

  /** Returns an anomaly if no operation can have written the value that {@code finder} returned. */
  public Optional<Anomaly> missing(Object value, ClientOperation finder) {
    var all = of(value);
    for (ClientOperation operation : all) {
      Budget.spend(1);
      if (!operation.isFailed() && operation.begin() <= finder.end()) {
        return Optional.empty();
      }
    }
    String finds = finder.who() + " returned " + Notation.value(value) + ", ";
    if (all.isEmpty()) {
      return anomaly("thin-air-read", finds + "but that value was never written", all, finder);
    }
    if (all.stream().allMatch(ClientOperation::isFailed)) {
      return anomaly("aborted-read", finds + "but " + all.get(0).who() + " failed", all, finder);
    }
    return anomaly("future-read", finds + "but that value was written only later", all, finder);
  }

  private static Optional<Anomaly> anomaly(
      String name, String because, List<ClientOperation> sources, ClientOperation finder) {
    var witness = ClientOperation.witness(Stream.concat(sources.stream(), Stream.of(finder)));
    return Optional.of(new Anomaly(name, because, witness));
  }
}
