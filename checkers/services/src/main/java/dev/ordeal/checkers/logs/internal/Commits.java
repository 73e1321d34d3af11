package dev.ordeal.checkers.logs.internal;

import dev.ordeal.checkers.Budget;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;

/**
 * The commits of a consumer group. A broker may keep the last commit of a key or the highest one,
 * and both are accepted. A commit that did not succeed may take effect at any time, because client
 * libraries retry commits and report only the last attempt.
 */
public final class Commits {
  private record Commit(String key, long offset) {}

  private record Acknowledged(int invocation, long offset) {}

  private final History history;

  /** The time until which each offset may have been written. */
  private final Map<Commit, Long> possibleUntil = new HashMap<>();

  /** The acknowledged commit of each key that began last. */
  private final Map<String, Acknowledged> latest = new HashMap<>();

  /**
   * Reads the commits of a history.
   *
   * @param until only commits that were acknowledged before this time must be visible
   */
  public Commits(History history, long until) {
    this.history = history;
    history
        .invocations()
        .filter(at -> history.f(at).equals("commit"))
        .forEach(at -> add(at, until));
  }

  private void add(int at, long until) {
    Budget.spend(1);
    boolean isOk = history.outcome(at) == Op.Type.OK;
    long end = isOk ? history.time(history.partner(at)) : Long.MAX_VALUE;
    LogSteps.offsets(history.value(at))
        .forEach(
            (key, offset) -> {
              possibleUntil.merge(new Commit(key, offset), end, Math::max);
              if (end < until) {
                latest.put(key, new Acknowledged(at, offset));
              }
            });
  }

  /** Returns whether no commit must be visible. */
  public boolean isEmpty() {
    return latest.isEmpty();
  }

  /** Returns whether a client requested this offset. 0 stands for no commit, and needs none. */
  public boolean isRequested(String key, long offset) {
    return offset == 0 || possibleUntil.containsKey(new Commit(key, offset));
  }

  /** Returns the invocation of a higher commit that has certainly replaced this offset. */
  public OptionalInt replacing(String key, long offset) {
    Acknowledged last = latest.get(key);
    long possible = possibleUntil.getOrDefault(new Commit(key, offset), Long.MIN_VALUE);
    return last != null && last.offset > offset && possible < history.time(last.invocation)
        ? OptionalInt.of(last.invocation)
        : OptionalInt.empty();
  }

  /** Returns the offsets that a {@code committed} operation read, with 0 for a missing key. */
  public static Map<String, Long> readBy(Op invocation, Op completion) {
    var offsets = LogSteps.offsets(invocation.value());
    offsets.putAll(LogSteps.offsets(completion.value()));
    return offsets;
  }
}
