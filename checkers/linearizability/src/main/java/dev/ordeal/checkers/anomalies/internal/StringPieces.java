package dev.ordeal.checkers.anomalies.internal;

import dev.ordeal.checkers.Model.Call;
import dev.ordeal.checkers.anomalies.internal.ValueFlow.Item;
import dev.ordeal.checkers.models.KeyValueStore;
import dev.ordeal.checkers.models.internal.StringEntries;
import dev.ordeal.history.History;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Splits a string that was read from a {@link KeyValueStore} into the values that clients put or
 * appended to build it. A string is split only if there is exactly one way to do so.
 */
final class StringPieces {
  private final Map<Object, Map<Integer, Set<String>>> byLength = new HashMap<>();

  /** Collects the pieces of all attempted writes, whatever their outcome. */
  StringPieces(History history, ValueFlow<?> flow) {
    for (int at = 0; at < history.size(); at++) {
      if (flow.isKnown(history, at)) {
        written(ValueFlow.begun(history, at)).forEach(this::add);
      }
    }
  }

  private void add(Item item) {
    if (item.key() != null && item.value() instanceof String piece) {
      byLength
          .computeIfAbsent(item.key(), any -> new TreeMap<>())
          .computeIfAbsent(piece.length(), any -> new HashSet<>())
          .add(piece);
    }
  }

  /** Returns the piece that a put or an append writes, or an empty list for any other call. */
  static List<Item> written(Call call) {
    Object piece = StringEntries.value(call.input());
    boolean isWrite = call.f().equals("put") || call.f().equals("append");
    return isWrite && piece instanceof String text && !text.isEmpty()
        ? List.of(new Item(StringEntries.key(call.input()), piece))
        : List.of();
  }

  /** Returns the pieces of a result, up to the first that was never written; empty if ambiguous. */
  List<Item> in(Call call) {
    Object key = StringEntries.key(call.input());
    // The result of a write is not an observation.
    if (!call.f().equals("get")
        || key == null
        || !(StringEntries.value(call.output()) instanceof String result)) {
      return List.of();
    }
    var pieces = new ArrayList<Item>();
    int at = 0;
    while (at < result.length()) {
      List<String> next = next(key, result, at);
      if (next.size() > 1) {
        return List.of();
      }
      String piece = next.isEmpty() ? result.substring(at) : next.get(0);
      pieces.add(new Item(key, piece));
      at += piece.length();
    }
    return pieces;
  }

  private List<String> next(Object key, String result, int at) {
    var next = new ArrayList<String>();
    byLength
        .getOrDefault(key, Map.of())
        .forEach((length, pieces) -> {
          int end = at + length;
          if (end <= result.length() && pieces.contains(result.substring(at, end))) {
            next.add(result.substring(at, end));
          }
        });
    return next;
  }
}
