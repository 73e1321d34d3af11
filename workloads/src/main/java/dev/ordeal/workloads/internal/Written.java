package dev.ordeal.workloads.internal;

import dev.ordeal.checkers.store.internal.KeyUpdates;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The updates that clients performed before the final phase of a run, grouped by key. The final
 * phase uses them to decide whether a read returns all the data that it should.
 */
public final class Written {
  /** The key of a workload that has only one object. */
  public static final Object ONLY = "";

  /** An update that did not fail. */
  private record Update(@Nullable Object value, boolean isAcknowledged) {}

  private final Map<Object, List<Update>> byKey = new HashMap<>();

  /** The keys of all operations, also of those that failed. */
  private final Set<@Nullable Object> used = new HashSet<>();

  private final History history;
  private final long time;
  private @Nullable Map<Object, KeyUpdates> registers;

  Written(History history, long time) {
    this.history = history;
    this.time = time;
    history
        .invocations()
        .filter(at -> history.outcome(at) != Op.Type.FAIL)
        .forEach(at -> add(history.f(at), history.value(at), history.outcome(at) == Op.Type.OK));
    history.invocations().forEach(at -> addUse(history.f(at), history.value(at)));
  }

  private void addUse(String f, @Nullable Object input) {
    List<?> steps = f.equals("txn") && input instanceof List<?> list ? list : List.of();
    steps.forEach(step -> used.add(part(step, 1)));
    if (!f.equals("txn") && input instanceof List<?> pair) {
      used.add(part(pair, 0));
    }
  }

  /** Records an operation of a ready-made workload under its key. */
  private void add(String f, @Nullable Object input, boolean isOk) {
    List<?> parts = input instanceof List<?> list ? list : List.of();
    switch (f) {
      case "add", "append", "request" -> put(ONLY, input, isOk);
      case "increment", "decrement" ->
          put(parts.isEmpty() ? ONLY : parts.get(0), f.equals("increment") ? 1L : -1L, isOk);
      case "write", "cas", "decide" -> put(part(input, 0), null, isOk);
      default -> {}
    }
  }

  private void put(@Nullable Object key, @Nullable Object value, boolean isOk) {
    if (key != null) {
      byKey.computeIfAbsent(key, any -> new ArrayList<>()).add(new Update(value, isOk));
    }
  }

  /** Returns an element of a list; null if the value is no list or is too short. */
  public static @Nullable Object part(@Nullable Object value, int index) {
    return value instanceof List<?> list && index < list.size() ? list.get(index) : null;
  }

  /** Returns everything that happened before the final phase. */
  public History history() {
    return history;
  }

  /** Returns when the final phase began, in nanoseconds since the trial began. */
  public long time() {
    return time;
  }

  /** Returns whether a key may hold a value; true for all keys if no update is known. */
  public boolean mayHold(Object key) {
    return byKey.isEmpty() || byKey.containsKey(key);
  }

  /**
   * Returns whether a client has used a key; true for all keys if none has. Keys move with the
   * time, so a slow check that read the others would create work for the next.
   */
  public boolean wasUsed(Object key) {
    return used.isEmpty() || used.contains(key);
  }

  /** Returns whether a list contains every element that was acknowledged. */
  public boolean hasAllElements(@Nullable Object result) {
    var found = new HashSet<@Nullable Object>(result instanceof List<?> list ? list : List.of());
    return updates(ONLY).stream()
        .allMatch(one -> !one.isAcknowledged() || found.contains(one.value));
  }

  /** Returns {@code read [key nil]}, to be repeated until it returns the latest value. */
  public FinalRead finalReadOfRegister(Object key) {
    if (registers == null) {
      registers = KeyUpdates.of(history);
    }
    KeyUpdates updates = registers.getOrDefault(key, new KeyUpdates());
    return FinalRead.until(
        Op.invoke("read", Arrays.asList(key, null)), pair -> updates.isLatest(part(pair, 1)));
  }

  /** Returns whether the acknowledged amounts, and some indeterminate ones, can add up to a sum. */
  public boolean isPossibleSum(Object key, @Nullable Object sum) {
    long least = 0;
    long most = 0;
    for (Update update : updates(key)) {
      long amount = update.value instanceof Long number ? number : 0;
      least += update.isAcknowledged() ? amount : Math.min(0, amount);
      most += update.isAcknowledged() ? amount : Math.max(0, amount);
    }
    long found = sum instanceof Number number ? number.longValue() : 0;
    return least <= found && found <= most;
  }

  private List<Update> updates(Object key) {
    return byKey.getOrDefault(key, List.of());
  }
}
