package dev.ordeal.checkers;

import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Operation;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * A test oracle that finds the deciding reads of a history: the final reads on which a verdict
 * about convergence is based. It implements the manual's definition by comparing all pairs of
 * operations.
 */
public final class DecidingReads {
  private static final long MS = 1_000_000;

  private final History history;
  private final int heal;
  private final int nodes;
  private final long deadline;
  private final long stability;

  /** Reads the final heal of a history, which is its last operation of the nemesis, if any. */
  public DecidingReads(History history) {
    this.history = history;
    heal = history.last(Op.Type.INFO, "heal").map(Op::index).orElse(-1);
    var input = history.last(Op.Type.INVOKE, "heal").map(Op::value).orElse(null);
    if (input instanceof Map<?, ?> recorded) {
      nodes = ((List<?>) recorded.get("clients")).size();
      long start =
          history
              .operations()
              .filter(this::isAfterHeal)
              .mapToLong(DecidingReads::begin)
              .min()
              .orElse(0);
      stability = (Long) recorded.get("recovery-ms") * MS / 5;
      deadline = start + 4 * stability;
    } else {
      nodes = 0;
      stability = 0;
      deadline = Long.MAX_VALUE;
    }
  }

  /** Returns when an operation began. */
  public static long begin(Operation one) {
    return one.invoke().time();
  }

  /** Returns when an operation was acknowledged, or {@code Long.MAX_VALUE} if it was not. */
  public static long end(Operation one) {
    return one.outcome() == Op.Type.OK ? one.completion().orElseThrow().time() : Long.MAX_VALUE;
  }

  /** Returns whether an operation began in the last fifth of the recovery time, or later. */
  public boolean isAtDeadline(Operation one) {
    return begin(one) >= deadline;
  }

  /** Returns whether two operations went to one node; to one process if no nodes are named. */
  public boolean isSameReader(Operation one, Operation other) {
    return nodes == 0
        ? one.process() == other.process()
        : (one.process() - other.process()) % nodes == 0;
  }

  /** Returns whether the history names the nodes. */
  public boolean namesNodes() {
    return nodes > 0;
  }

  /** Returns the final reads among the successful reads of an object with the given updates. */
  public List<Operation> finals(List<Operation> reads, List<Operation> updates) {
    return reads.stream()
        .filter(read ->
            heal >= 0
                ? isAfterHeal(read)
                : begin(read) > 0
                    && updates.stream()
                        .allMatch(one -> one.outcome() != Op.Type.OK || end(one) < begin(read)))
        .toList();
  }

  /** Returns the deciding reads among the final reads of an object. */
  public List<Operation> among(List<Operation> finals, Predicate<Operation> isComplete) {
    var last =
        finals.stream()
            .filter(read -> nodes > 0 || isCurrent(read, finals))
            .filter(read -> decidesForReader(read, finals, isComplete))
            .toList();
    boolean ranOut = history.time(history.size() - 1) >= deadline;
    var current =
        last.stream()
            .filter(read -> !ranOut || isComplete.test(read) || begin(read) >= deadline - stability)
            .toList();
    return current.size() < last.size() && current.stream().allMatch(isComplete)
        ? List.of()
        : current;
  }

  /**
   * Returns whether a final read of a history without faults is too early to show a loss. The test
   * then paused for longer than the system had had to catch up, and its last read did not succeed.
   */
  public boolean isEarly(Operation read, List<Operation> updates) {
    long lastUpdate =
        updates.stream()
            .filter(one -> one.outcome() == Op.Type.OK)
            .mapToLong(DecidingReads::end)
            .max()
            .orElse(0);
    var later =
        history
            .operations()
            .filter(one -> one.invoke().index() > read.completion().orElseThrow().index())
            .toList();
    return heal < 0
        && later.stream()
            .filter(one -> one.f().equals(read.f()))
            .reduce((first, second) -> second)
            .filter(last -> last.outcome() != Op.Type.OK)
            .filter(last ->
                later.stream()
                    .filter(one -> one.invoke().index() <= last.invoke().index())
                    .anyMatch(one -> pauseBefore(one) > end(read) - lastUpdate))
            .isPresent();
  }

  private long pauseBefore(Operation one) {
    return begin(one) - history.time(one.invoke().index() - 1);
  }

  private boolean isAfterHeal(Operation one) {
    return one.invoke().index() > heal;
  }

  private boolean decidesForReader(
      Operation read, List<Operation> finals, Predicate<Operation> isComplete) {
    var own = finals.stream().filter(other -> isSameReader(read, other)).toList();
    Operation deciding = own.get(own.size() - 1);
    for (int at = 1; at < own.size(); at++) {
      if (isAtDeadline(own.get(at))
          && own.subList(0, at).stream().anyMatch(isComplete)
          && !isComplete.test(own.get(at))) {
        deciding = own.get(at);
      }
    }
    return deciding.equals(read);
  }

  private boolean isInClosingRound(int at, List<Operation> finals) {
    return at >= 0
        && (beginsRound(finals.subList(at, finals.size())) || isInClosingRound(at - 1, finals));
  }

  private boolean beginsRound(List<Operation> reads) {
    Operation first = reads.get(0);
    long previous = history.time(Math.max(0, first.invoke().index() - 1));
    boolean begins =
        reads.size() == 1 || 2 * begin(first) > previous + begin(reads.get(reads.size() - 1));
    for (int at = 1; at < reads.size() && !begins; at++) {
      begins =
          reads.get(at).invoke().index() < first.completion().orElseThrow().index()
              && beginsRound(reads.subList(at, reads.size()));
    }
    return begins && reads.stream().map(Operation::process).distinct().count() == reads.size();
  }

  private boolean isCurrent(Operation any, List<Operation> finals) {
    Operation last = finals.get(finals.size() - 1);
    Operation read =
        finals.stream().filter(other -> isSameReader(any, other)).reduce((a, b) -> b).orElseThrow();
    return read.equals(last)
        || heal < 0 && isInClosingRound(finals.indexOf(read), finals)
        || history
                .operations()
                .noneMatch(one ->
                    one.process() == read.process()
                        && one.completion().filter(end -> end.type() == Op.Type.INFO).isPresent())
            && 2 * begin(read) > begin(finals.get(0)) + begin(last);
  }
}
