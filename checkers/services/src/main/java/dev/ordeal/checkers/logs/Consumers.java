package dev.ordeal.checkers.logs;

import static dev.ordeal.checkers.logs.LogAnomaly.REWOUND_POLL;

import dev.ordeal.checkers.Budget;
import dev.ordeal.checkers.logs.internal.LogSteps;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.callers.Callers;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Follows the position of each consumer, reports the polls that go back, and records the jumps.
 *
 * <p>A client may be replaced after any operation that does not succeed, even if its process stays.
 * Its positions are then unknown until it seeks or receives a record. Mutable.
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
      } else if (history.type(at) == Op.Type.INFO
          && Callers.client(history, history.partner(at)) == history.process(at)) {
        byProcess.remove(history.process(at));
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
    consumer.positions.clear();
    int end = history.partner(at);
    if (f.equals("subscribe")) {
      consumer.restart(Mode.SUBSCRIBED, false);
    } else if (consumer.mode != Mode.SEEKING
        && (end < 0 || history.cause(end) != FailureCause.NOT_SENT)
        && LogSteps.areIn(f)
        && LogSteps.of(history.value(at)).polls()) {
      group.beginUnsuccessfulPoll(at);
    }
  }

  private void complete(int at) {
    String f = history.f(at);
    Consumer consumer = consumer(history.partner(at));
    switch (f) {
      case "seek" -> seek(consumer, at);
      case "assign", "crash" -> consumer.restart(Mode.ASSIGNED, false);
      case "subscribe" -> subscribe(consumer, at);
      default -> {
        if (LogSteps.areIn(f)) {
          poll(consumer, LogSteps.of(history.value(at)), at);
        }
      }
    }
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
        .forEach(
            (key, offset) -> {
              boolean isScan = consumer.isFinal && offset - 1 <= passage(index.log(key)).scanned;
              consumer.positions.put(key, new Position(offset - 1, at, isScan));
            });
  }

  private void poll(Consumer consumer, LogSteps steps, int at) {
    for (LogSteps.Batch batch : steps.batches()) {
      if (consumer.mode == Mode.SUBSCRIBED) {
        group.resume(batch, at);
        move(null, batch, at, false);
      } else {
        Position from = consumer.positions.get(batch.key());
        consumer.positions.put(batch.key(), move(from, batch, at, consumer.isFinal));
      }
      if (consumer.mode != Mode.SEEKING) {
        group.receive(batch, at);
      }
    }
    if (steps.polls() && stalls.isOfTrial() && history.partner(at) >= finalStart) {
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
    if (record != null && (passage.newest == null || record.sent > passage.newest.record.sent)) {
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
