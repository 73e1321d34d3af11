package dev.ordeal.checkers.logs;

import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.logs.internal.LogSteps;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Finds the records that the consumer group skips. A rebalance may move a member back or forward,
 * but not beyond the first record that the group has neither received nor committed.
 *
 * <p>Other tools commit within a poll, also for a consumer with assigned keys. So each consumer
 * that did not seek counts as part of the group. In a transaction, or in a history without explicit
 * commits, its unsuccessful poll may have consumed any record that was sent before its end. An
 * aborted transaction has consumed none. Mutable.
 */
final class GroupCheck {
  /** A record that the group jumped over. */
  record Skip(Placement placed, Jump jump) {}

  private record Frontier(long offset, int shown) {}

  private final History history;
  private final LogIndex index;
  private final boolean hasExplicitCommits;
  private final Map<String, Frontier> frontiers = new HashMap<>();
  private final List<Skip> suspects = new ArrayList<>();

  /** Whether a member has received a record. */
  boolean hasReceived;

  /** The completion of a member's last unsuccessful poll or subscription, or -1. */
  int lastFailure = -1;

  /** The latest end of a poll whose records are unknown. */
  private long unknownUntil = Long.MIN_VALUE;

  GroupCheck(History history, LogIndex index) {
    this.history = history;
    this.index = index;
    hasExplicitCommits = history.invocations().anyMatch(at -> history.f(at).equals("commit"));
  }

  /** Declares that the group reads some keys from their beginnings, as it does in a trial. */
  void beginAtStart(int subscription) {
    LogSteps.offsets(history.value(history.partner(subscription)))
        .keySet()
        .forEach(key -> advance(key, LogSteps.NO_OFFSET, subscription));
  }

  /** Returns whether any consumer has tried to join the group. */
  boolean hasMembers() {
    return history.invocations().anyMatch(at -> history.f(at).equals("subscribe"));
  }

  /** Returns for each key the highest offset that the group has passed. */
  Map<String, Long> passed() {
    var passed = new TreeMap<String, Long>();
    frontiers.forEach((key, frontier) -> passed.put(key, frontier.offset));
    return passed;
  }

  void beginCommit(int invocation) {
    LogSteps.offsets(history.value(invocation))
        .forEach((key, offset) -> advance(key, offset - 1, invocation));
  }

  void beginUnsuccessfulPoll(int invocation) {
    int end = history.partner(invocation);
    if (index.isTransaction(invocation)
        ? history.outcome(invocation) != Op.Type.FAIL
        : !hasExplicitCommits) {
      unknownUntil = Math.max(unknownUntil, end < 0 ? Long.MAX_VALUE : history.time(end));
    }
  }

  /** Checks where a member's batch begins. Without a known start, the first may be anywhere. */
  void resume(LogSteps.Batch batch, int poll) {
    Frontier frontier = frontiers.get(batch.key());
    if (frontier == null) {
      return;
    }
    var jump = new Jump(frontier.offset, frontier.shown, batch.entries().get(0).offset(), poll);
    KeyLog log = index.log(batch.key());
    for (int i = log.indexAbove(jump.after()); i < log.placements.size(); i++) {
      Budget.spend(1);
      Placement placed = log.placements.get(i);
      if (placed.offset >= jump.next()) {
        return;
      } else if (history.time(placed.record.sent) > unknownUntil) {
        suspects.add(new Skip(placed, jump));
      }
    }
  }

  void receive(LogSteps.Batch batch, int poll) {
    KeyLog log = index.log(batch.key());
    int invocation = history.partner(poll);
    for (LogSteps.Entry entry : batch.entries()) {
      SentRecord record = log.find(entry.value());
      Placement placed = record == null ? null : log.placement(record, entry.offset());
      if (placed != null && (placed.firstInGroup < 0 || invocation < placed.firstInGroup)) {
        placed.firstInGroup = invocation;
      }
    }
    advance(batch.key(), batch.highest(), poll);
  }

  private void advance(String key, long offset, int shown) {
    frontiers.merge(
        key, new Frontier(offset, shown), (old, fresh) -> fresh.offset > old.offset ? fresh : old);
  }

  /** Returns the skips that no concurrent poll of another member explains. */
  List<Skip> skips() {
    return suspects.stream()
        .filter(one ->
            one.placed.firstInGroup < 0 || index.isBefore(one.jump.poll(), one.placed.firstInGroup))
        .toList();
  }
}
