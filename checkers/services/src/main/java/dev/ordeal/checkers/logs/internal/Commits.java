package dev.ordeal.checkers.logs.internal;

import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The commits of a consumer group. A broker may keep the last commit of a key or the highest one,
 * and both are accepted. A commit that did not succeed may take effect at any time, because client
 * libraries retry commits and report only the last attempt.
 */
public final class Commits {
  /** The result of {@link #possibleUntil} for an offset that no client has committed. */
  public static final long NEVER = Long.MIN_VALUE;

  private record Commit(String key, long offset) {}

  private record Acknowledged(int invocation, long offset) {}

  private final History history;

  /** For the start of each commit of an offset, until when it or an earlier one may be applied. */
  private final Map<Commit, NavigableMap<Long, Long>> requests = new HashMap<>();

  /** For each key and time, the commit that began last among those acknowledged by then. */
  private final Map<String, NavigableMap<Long, Acknowledged>> latest = new HashMap<>();

  /** The invocations of the successful commits. */
  private final int[] acknowledged;

  /** Reads the commits of a history. */
  public Commits(History history) {
    this.history = history;
    int[] all = history.invocations().filter(at -> history.f(at).equals("commit")).toArray();
    IntStream.of(all).forEach(this::request);
    acknowledged = IntStream.of(all).filter(at -> history.outcome(at) == Op.Type.OK).toArray();
    IntStream.of(acknowledged)
        .boxed()
        .sorted(Comparator.comparingInt(history::partner))
        .forEach(this::acknowledge);
  }

  private void request(int at) {
    Budget.spend(1);
    long end = history.outcome(at) == Op.Type.OK ? end(at) : Long.MAX_VALUE;
    LogSteps.offsets(history.value(at))
        .forEach((key, offset) -> {
          long until = Math.max(end, possibleUntil(key, offset, history.time(at)));
          requests
              .computeIfAbsent(new Commit(key, offset), any -> new TreeMap<>())
              .put(history.time(at), until);
        });
  }

  private void acknowledge(int at) {
    LogSteps.offsets(history.value(at))
        .forEach((key, offset) -> {
          var ofKey = latest.computeIfAbsent(key, any -> new TreeMap<>());
          if (ofKey.isEmpty() || ofKey.lastEntry().getValue().invocation < at) {
            ofKey.put(end(at), new Acknowledged(at, offset));
          }
        });
  }

  private long end(int invocation) {
    return history.time(history.partner(invocation));
  }

  /** Returns whether a commit was acknowledged before a time. */
  public boolean isAcknowledgedBefore(long time) {
    return latest.values().stream().anyMatch(ofKey -> ofKey.firstKey() < time);
  }

  /**
   * Returns the invocations of the successful commits that may have been the latest to take effect
   * at some moment between two positions.
   */
  public int[] possiblyLatest(int from, int to) {
    Budget.spend(acknowledged.length);
    int last = IntStream.of(acknowledged).filter(at -> history.partner(at) < from).max().orElse(-1);
    return IntStream.of(acknowledged).filter(at -> at < to && history.partner(at) > last).toArray();
  }

  /** Returns whether exactly one commit of an offset began by a time, and it succeeded. */
  public boolean isRequestedOnce(String key, long offset, long time) {
    var ofOffset = requests.get(new Commit(key, offset));
    var last = ofOffset == null ? null : ofOffset.floorEntry(time);
    return ofOffset != null
        && last != null
        && last.getValue() != Long.MAX_VALUE
        && ofOffset.lowerKey(last.getKey()) == null;
  }

  /** Returns until when the commits of an offset that began by a time may take effect. */
  public long possibleUntil(String key, long offset, long time) {
    var ofOffset = requests.get(new Commit(key, offset));
    var last = ofOffset == null ? null : ofOffset.floorEntry(time);
    return last == null ? NEVER : last.getValue();
  }

  /**
   * Returns the invocation of a higher commit that had certainly replaced an offset, which a read
   * between two times returned.
   */
  public OptionalInt replacing(String key, long offset, long from, long to) {
    var ofKey = latest.get(key);
    var last = ofKey == null ? null : ofKey.lowerEntry(from);
    return last != null
            && last.getValue().offset > offset
            && possibleUntil(key, offset, to) < history.time(last.getValue().invocation)
        ? OptionalInt.of(last.getValue().invocation)
        : OptionalInt.empty();
  }

  /** Returns the offsets that a {@code committed} operation read, with 0 for a missing key. */
  public static Map<String, Long> readBy(Op invocation, Op completion) {
    var offsets = LogSteps.offsets(invocation.value());
    offsets.putAll(LogSteps.offsets(completion.value()));
    return offsets;
  }
}
