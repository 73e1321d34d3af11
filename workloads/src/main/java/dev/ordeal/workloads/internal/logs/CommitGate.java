package dev.ordeal.workloads.internal.logs;

import dev.ordeal.checkers.logs.internal.LogSteps;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.history.Op;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the group from overwriting a committed offset that may be lost. A member may commit only
 * after its own read of the committed offsets, which must have begun after the last fault and after
 * the last read that lacked a commit. If commits are lost, the group thus stops committing, and the
 * final phase finds the loss.
 *
 * <p>A crash may still meet commits in flight, and commits continue while the nemesis is busy. So
 * one key at a time is spared, until a read between faults has shown that its commit has survived.
 *
 * @param byKey what is known about the commits of each key
 * @param inFlight the commit of each process that has one in flight
 * @param reads when the last read of each process began, unless a read has lacked a commit since
 * @param spared null if there is only one key, or if no read has shown a commit yet
 */
record CommitGate(
    List<String> keys,
    Map<String, Known> byKey,
    Map<Integer, Op> inFlight,
    Map<Integer, Long> reads,
    @Nullable String spared) {

  /**
   * The commits of one key, by the rules of {@link dev.ordeal.checkers.logs.internal.Commits}.
   *
   * @param offset that of the acknowledged commit that began last
   * @param began when that commit began
   * @param possibleUntil the offsets that may have been written since then, and until when
   */
  record Known(long offset, long began, Map<Long, Long> possibleUntil) {
    static final Known NOTHING = new Known(0, Long.MIN_VALUE, Map.of());

    Known after(long committed, Op invocation, Op completion) {
      boolean isOk = completion.type() == Op.Type.OK;
      boolean isLast = isOk && invocation.time() >= began;
      long since = isLast ? invocation.time() : began;
      var possible = new HashMap<>(possibleUntil);
      possible.merge(committed, isOk ? completion.time() : Long.MAX_VALUE, Math::max);
      possible.values().removeIf(until -> until < since);
      return new Known(isLast ? committed : offset, since, possible);
    }

    boolean hasReplaced(long read) {
      return read < offset && !possibleUntil.containsKey(read);
    }

    /** Returns whether only acknowledged commits can have written an offset. */
    boolean isSettled(long read) {
      return possibleUntil.getOrDefault(read, Long.MAX_VALUE) < Long.MAX_VALUE;
    }
  }

  static CommitGate of(List<String> keys) {
    return new CommitGate(keys, Map.of(), Map.of(), Map.of(), null);
  }

  /** Returns those of some offsets that a process may commit after its successful read. */
  Map<String, Long> admit(int process, Map<String, Long> offsets, Context context) {
    Long read = reads.get(process);
    boolean isNemesisBusy = context.disturbed() == context.time();
    boolean isSafe = spared != null || byKey.values().stream().allMatch(one -> one.offset == 0);
    if (read == null || !(read > context.disturbed() || (isNemesisBusy && isSafe))) {
      return Map.of();
    }
    var admitted = new TreeMap<>(offsets);
    admitted.keySet().removeIf(key -> key.equals(spared));
    return admitted;
  }

  CommitGate after(Op event, Context context) {
    if (event.f().equals("commit")) {
      return afterCommit(event);
    } else if (!event.f().equals("committed")) {
      return this;
    } else if (event.type() == Op.Type.OK) {
      return afterRead(event, context);
    }
    var all = new HashMap<>(reads);
    all.compute(event.process(), (any, old) -> event.type().completes() ? null : event.time());
    return new CommitGate(keys, byKey, inFlight, all, spared);
  }

  private Known known(String key) {
    return byKey.getOrDefault(key, Known.NOTHING);
  }

  private CommitGate afterCommit(Op event) {
    var flying = new HashMap<>(inFlight);
    var all = new HashMap<>(byKey);
    Op invocation = flying.remove(event.process());
    if (!event.type().completes()) {
      flying.put(event.process(), event);
    } else if (invocation != null) {
      LogSteps.offsets(invocation.value())
          .forEach((key, offset) -> all.put(key, known(key).after(offset, invocation, event)));
    }
    return new CommitGate(keys, all, flying, reads, spared);
  }

  private CommitGate afterRead(Op completion, Context context) {
    Map<String, Long> offsets = LogSteps.offsets(completion.value());
    if (keys.stream().anyMatch(key -> known(key).hasReplaced(offsets.getOrDefault(key, 0L)))) {
      return new CommitGate(keys, byKey, inFlight, Map.of(), spared);
    } else if (spared != null
        && reads.getOrDefault(completion.process(), 0L) <= context.disturbed()) {
      return this;
    }
    int current = spared == null ? -1 : keys.indexOf(spared);
    for (int i = 1; i <= keys.size() && keys.size() > 1; i++) {
      String key = keys.get((current + i) % keys.size());
      if (known(key).isSettled(offsets.getOrDefault(key, 0L)) && !isInFlight(key)) {
        return new CommitGate(keys, byKey, inFlight, reads, key);
      }
    }
    return this;
  }

  private boolean isInFlight(String key) {
    return inFlight.values().stream()
        .anyMatch(commit -> LogSteps.offsets(commit.value()).containsKey(key));
  }
}
