package dev.ordeal.checkers.logs;

import static dev.ordeal.checkers.logs.LogAnomaly.REWOUND_POLL;
import static dev.ordeal.checkers.logs.LogAnomaly.SKIPPED_RECORD;

import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.logs.internal.LogSteps;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.callers.Callers;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Follows the position of each consumer, reports the polls that go back, and records the jumps.
 *
 * <p>A failed operation has no effect, so an aborted transaction must leave the positions as they
 * were. But a trial may replace a client after any failure, even if its process stays. Its
 * positions are then unknown until it seeks or receives a record, as after an indeterminate
 * operation. Mutable.
 */
final class Consumers {
  private enum Mode {
    ASSIGNED,
    SEEKING,
    SUBSCRIBED
  }

  /**
   * How far a consumer is in one key.
   *
   * @param after the highest offset that it has passed
   * @param shown the completion that shows this
   * @param isScan whether it continues a read of the final phase from the beginning of the log
   */
  private record Position(long after, int shown, boolean isScan) {}

  private static final class Consumer {
    final Map<String, Position> positions = new LinkedHashMap<>();
    Mode mode = Mode.ASSIGNED;

    /** Whether it began with a seek in the final phase. */
    boolean isFinal;

    void restart(Mode newMode, boolean isFinalSeek) {
      positions.clear();
      mode = newMode;
      isFinal = isFinalSeek;
    }
  }

  private final History history;
  private final LogIndex index;
  private final Violations violations;
  private final GroupCheck group;
  private final StallCheck stalls;
  private final int finalStart;
  private final Map<Integer, Consumer> byProcess = new HashMap<>();
  private final Map<KeyLog, Passage> passages = new HashMap<>();

  /** The first operation in which a member jumped, and whose rebalances are unknown; or -1. */
  int unexplained = -1;

  Consumers(
      History history,
      LogIndex index,
      Violations violations,
      GroupCheck group,
      StallCheck stalls,
      int finalStart) {
    this.history = history;
    this.index = index;
    this.violations = violations;
    this.group = group;
    this.stalls = stalls;
    this.finalStart = finalStart;
  }

  Passage passage(KeyLog log) {
    return passages.computeIfAbsent(log, Passage::new);
  }

  void follow() {
    for (int at = 0; at < history.size(); at++) {
      Budget.spend(1);
      if (history.process(at) == Op.NEMESIS) {
        continue;
      }
      if (history.type(at) == Op.Type.INVOKE) {
        begin(at);
      } else if (history.type(at) == Op.Type.OK) {
        complete(at);
      } else {
        abandon(at);
      }
    }
  }

  private Consumer consumer(int invocation) {
    return byProcess.computeIfAbsent(Callers.client(history, invocation), any -> new Consumer());
  }

  private void begin(int at) {
    String f = history.f(at);
    if (f.equals("commit")) {
      group.beginCommit(at);
    }
    if (history.outcome(at) == Op.Type.OK) {
      return;
    }
    Consumer consumer = consumer(at);
    int end = history.partner(at);
    if (f.equals("subscribe")) {
      consumer.restart(Mode.SUBSCRIBED, false);
    } else if (consumer.mode != Mode.SEEKING
        && (end < 0 || history.cause(end) != FailureCause.NOT_SENT)
        && LogSteps.areIn(f)
        && LogSteps.of(history.value(at)).polls() > 0) {
      group.beginUnsuccessfulPoll(at);
    }
  }

  private void complete(int at) {
    String f = history.f(at);
    Consumer consumer = consumer(history.partner(at));
    switch (f) {
      case "seek" -> seek(consumer, at);
      case "assign" -> assign(consumer, at);
      case "crash" -> consumer.restart(Mode.ASSIGNED, false);
      case "subscribe" -> subscribe(consumer, at);
      default -> {
        if (LogSteps.areIn(f)) {
          poll(consumer, LogSteps.of(history.value(at)), at);
        }
      }
    }
  }

  private void abandon(int at) {
    int invocation = history.partner(at);
    Consumer consumer = consumer(invocation);
    if (LogSteps.areIn(history.f(at))) {
      move(consumer, LogSteps.of(history.value(at)), at);
    }
    if (consumer.mode == Mode.SUBSCRIBED && history.f(at).matches("poll|subscribe")) {
      group.lastFailure = at;
    }
    boolean isIndeterminate = history.type(at) == Op.Type.INFO;
    if (isIndeterminate || stalls.isOfTrial()) {
      consumer.positions.clear();
    }
    if (isIndeterminate && Callers.client(history, invocation) == history.process(at)) {
      byProcess.remove(history.process(at));
    }
  }

  /** A consumer continues in the keys that it keeps. */
  private void assign(Consumer consumer, int at) {
    var kept = new LinkedHashMap<>(consumer.positions);
    kept.keySet().retainAll(LogSteps.offsets(history.value(history.partner(at))).keySet());
    consumer.restart(Mode.ASSIGNED, false);
    consumer.positions.putAll(kept);
  }

  /** Other tools may configure a group to begin at the end of a log. */
  private void subscribe(Consumer consumer, int at) {
    consumer.restart(Mode.SUBSCRIBED, false);
    if (stalls.isOfTrial()) {
      group.beginAtStart(at);
    }
  }

  private void seek(Consumer consumer, int at) {
    int invocation = history.partner(at);
    consumer.restart(Mode.SEEKING, invocation >= finalStart);
    LogSteps.offsets(history.value(invocation))
        .forEach((key, offset) -> {
          boolean isScan = consumer.isFinal && offset - 1 <= passage(index.log(key)).scanned;
          consumer.positions.put(key, new Position(offset - 1, at, isScan));
        });
  }

  private void poll(Consumer consumer, LogSteps steps, int at) {
    Map<String, Position> moved = move(consumer, steps, at);
    if (consumer.mode != Mode.SUBSCRIBED) {
      consumer.positions.putAll(moved);
    }
    for (LogSteps.Batch batch : steps.batches()) {
      if (consumer.mode == Mode.SUBSCRIBED) {
        group.hasReceived = true;
        group.resume(batch, at);
      }
      if (consumer.mode != Mode.SEEKING) {
        group.receive(batch, at);
      }
    }
    if (steps.polls() > 0 && stalls.isOfTrial() && history.partner(at) >= finalStart) {
      observe(consumer, steps, at);
    }
  }

  private void observe(Consumer consumer, LogSteps steps, int at) {
    if (consumer.mode == Mode.SUBSCRIBED) {
      stalls.observe(StallCheck.Role.GROUP, at, steps.batches(), group.passed());
    } else if (consumer.mode == Mode.SEEKING) {
      var passed = new TreeMap<String, Long>();
      consumer.positions.forEach((key, position) -> passed.put(key, position.after));
      var role = consumer.isFinal ? StallCheck.Role.SCAN : StallCheck.Role.CONSUMER;
      stalls.observe(role, at, steps.batches(), passed);
    }
  }

  /**
   * Returns the positions after the polls of one operation. A member has none between operations,
   * and keeps those within one unless a rebalance moves it.
   */
  private Map<String, Position> move(Consumer consumer, LogSteps steps, int at) {
    var moved = new LinkedHashMap<String, Position>();
    Set<String> rebalanced = consumer.mode == Mode.SUBSCRIBED ? steps.rebalanced() : Set.of();
    for (LogSteps.Batch batch : steps.batches()) {
      String key = batch.key();
      Position from = moved.getOrDefault(key, consumer.positions.get(key));
      if (rebalanced == null && from != null && unexplained < 0 && !continues(from, batch)) {
        unexplained = at;
      }
      boolean isKnown = rebalanced != null && !rebalanced.contains(key);
      moved.put(key, move(isKnown ? from : null, batch, at, consumer.isFinal));
    }
    return moved;
  }

  private boolean continues(Position from, LogSteps.Batch batch) {
    KeyLog log = index.log(batch.key());
    long next = batch.entries().get(0).offset();
    return next > from.after
        ? log.indexAbove(from.after) == log.indexAbove(next - 1)
            || !violations.forbids(SKIPPED_RECORD)
        : !violations.forbids(REWOUND_POLL);
  }

  /** A position never goes back, so a redelivered record does not make the next one a jump. */
  private Position move(@Nullable Position from, LogSteps.Batch batch, int at, boolean isFinal) {
    KeyLog log = index.log(batch.key());
    Passage passage = passage(log);
    Position position =
        from != null ? from : new Position(batch.entries().get(0).offset() - 1, at, false);
    for (LogSteps.Entry entry : batch.entries()) {
      Budget.spend(1);
      var jump = new Jump(position.after, position.shown, entry.offset(), at);
      if (entry.offset() <= position.after) {
        rewound(jump, log.key);
        continue;
      }
      if (entry.offset() - 1 > position.after) {
        passage.all.add(jump);
        if (isFinal) {
          passage.inTheEnd.add(jump);
        }
      }
      if (position.isScan) {
        scan(passage, log, entry, at);
      }
      position = new Position(entry.offset(), at, position.isScan);
    }
    return position;
  }

  private static void scan(Passage passage, KeyLog log, LogSteps.Entry entry, int at) {
    passage.scanned = Math.max(passage.scanned, entry.offset());
    SentRecord record = log.find(entry.value());
    if (record == null) {
      return;
    }
    if (log.previous.containsKey(record)) {
      passage.laterSteps.put(record, at);
    }
    if (passage.newest == null || record.sent > passage.newest.record.sent) {
      passage.newest = log.placement(record, entry.offset());
      passage.newestPoll = at;
    }
  }

  private void rewound(Jump jump, String key) {
    violations.add(
        REWOUND_POLL,
        jump.poll(),
        () ->
            new Violations.Proof(
                "a poll went back in key %s: %s".formatted(key, jump.text(history)),
                key,
                List.of(jump.after(), jump.next()),
                List.of(jump.poll(), jump.origin())));
  }
}
