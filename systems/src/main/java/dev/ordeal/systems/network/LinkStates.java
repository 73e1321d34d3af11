package dev.ordeal.systems.network;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The link-state database: the latest advertisement that this node has received from each node. */
final class LinkStates {
  private final Map<String, LinkState> latest = new TreeMap<>();

  /** Stores an advertisement if it is newer than the known one, and returns whether it was. */
  boolean learn(LinkState state) {
    LinkState known = latest.get(state.node());
    if (known != null && known.number() >= state.number()) {
      return false;
    }
    latest.put(state.node(), state);
    return true;
  }

  /**
   * Discards advertisements created before the given time. A running node has refreshed its own
   * since then.
   */
  void forget(long before) {
    latest.values().removeIf(state -> state.born() < before);
  }

  /** Returns the sequence number of each node's advertisement, as a summary for neighbours. */
  Map<String, @Nullable Object> numbers() {
    var numbers = new TreeMap<String, @Nullable Object>();
    latest.forEach((node, state) -> numbers.put(node, state.number()));
    return numbers;
  }

  /** Returns the advertisements that are missing from, or newer than in, the given summary. */
  List<LinkState> unknownTo(Map<String, @Nullable Object> numbers) {
    return latest.values().stream()
        .filter(
            state -> !(numbers.get(state.node()) instanceof Long known) || known < state.number())
        .toList();
  }

  /** Returns the topology that the advertisements describe. */
  Links links() {
    var links = new Links();
    latest.values().forEach(state -> links.add(state.node(), state.neighbours()));
    return links;
  }
}
