package dev.ordeal.checkers.logs;

import static dev.ordeal.checkers.logs.LogAnomaly.ABORTED_READ;
import static dev.ordeal.checkers.logs.LogAnomaly.CONFLICTING_OFFSET;
import static dev.ordeal.checkers.logs.LogAnomaly.DUPLICATE_RECORD;
import static dev.ordeal.checkers.logs.LogAnomaly.REORDERED_RECORD;

import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.logs.Violations.Proof;
import dev.ordeal.checkers.logs.internal.LogSteps;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.Notation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Reconstructs the logs from the results of the sends and polls, and reports what contradicts them
 * whichever consumer saw it. Mutable.
 */
final class LogIndex {
  /** In the order in which they were sent. */
  final List<SentRecord> records = new ArrayList<>();

  /** A record that was sent as a number and polled as text, or the reverse. */
  Optional<SentRecord> mistyped = Optional.empty();

  private final History history;
  private final Violations violations;
  private final Map<String, KeyLog> logs = new LinkedHashMap<>();

  /** For the invocation of an indeterminate transaction, the first poll of one of its records. */
  private final Map<Integer, Integer> provenCommits = new HashMap<>();

  LogIndex(History history, Violations violations) {
    this.history = history;
    this.violations = violations;
  }

  Collection<KeyLog> logs() {
    return logs.values();
  }

  KeyLog log(String key) {
    return logs.computeIfAbsent(key, KeyLog::new);
  }

  /** Returns whether one op certainly precedes another. Equal times leave the order open. */
  boolean isBefore(int one, int other) {
    return history.time(one) < history.time(other);
  }

  boolean isAcknowledged(SentRecord record) {
    return history.outcome(record.sent) == Op.Type.OK;
  }

  boolean isAborted(SentRecord record) {
    return history.outcome(record.sent) == Op.Type.FAIL
        || (!isAcknowledged(record) && LogSteps.aborts(history.value(record.sent)));
  }

  /** Returns the completion since which a record must be in its log, or -1 if it need not be. */
  int dueSince(SentRecord record) {
    return isAcknowledged(record)
        ? history.partner(record.sent)
        : provenCommits.getOrDefault(record.sent, -1);
  }

  /** Reads the invocations. Stops at a record that is sent twice, and returns it. */
  Optional<SentRecord> readSends() {
    for (int at = 0; at < history.size(); at++) {
      if (hasSteps(at) && history.type(at) == Op.Type.INVOKE) {
        for (LogSteps.Send send : LogSteps.of(history.value(at)).sends()) {
          KeyLog log = log(send.key());
          var record = new SentRecord(log, send.value(), at);
          if (log.find(send.value()) != null) {
            return Optional.of(record);
          }
          log.add(record);
          records.add(record);
        }
      }
    }
    return Optional.empty();
  }

  private boolean hasSteps(int at) {
    Budget.spend(1);
    return history.process(at) != Op.NEMESIS && LogSteps.areIn(history.f(at));
  }

  /**
   * Reads the results, and checks the offsets. A poll must return only records of the log even if
   * its transaction does not commit, so the polls of unsuccessful operations count too.
   *
   * @param finalStart the position from which invocations belong to the final phase
   */
  void readResults(int finalStart) {
    for (int at = 0; at < history.size(); at++) {
      if (hasSteps(at) && history.type(at).completes()) {
        var steps = LogSteps.of(history.value(at));
        boolean isOk = history.type(at) == Op.Type.OK;
        if (isOk) {
          place(steps.sends(), at);
        }
        for (LogSteps.Batch batch : steps.batches()) {
          KeyLog log = log(batch.key());
          for (LogSteps.Entry entry : batch.entries()) {
            polled(log, entry, at, isOk && history.partner(at) >= finalStart);
          }
        }
      }
    }
    records.stream()
        .filter(one -> history.outcome(one.sent) == Op.Type.INFO && !isAborted(one))
        .filter(one -> history.partner(one.sent) >= 0 && (one.lastPoll >= 0 || dueSince(one) >= 0))
        .forEach(this::placeIndeterminate);
    findFloors();
    logs.values().forEach(this::checkOffsets);
  }

  private void place(List<LogSteps.Send> sends, int at) {
    for (LogSteps.Send send : sends) {
      KeyLog log = log(send.key());
      SentRecord record = log.find(send.value());
      if (record != null && send.offset() != LogSteps.NO_OFFSET) {
        log.report(record, send.offset(), at).shown = at;
      }
    }
  }

  /** An operation may learn its offsets before it times out. They hold if it took effect. */
  private void placeIndeterminate(SentRecord record) {
    int at = history.partner(record.sent);
    for (LogSteps.Send send : LogSteps.of(history.value(at)).sends()) {
      Budget.spend(1);
      if (send.offset() != LogSteps.NO_OFFSET
          && send.key().equals(record.log.key)
          && send.value().equals(record.value)) {
        record.log.report(record, send.offset(), at);
      }
    }
  }

  /** Returns where a send put its record. A poll shows that too, unless it may return a copy. */
  private @Nullable Placement origin(@Nullable SentRecord record) {
    if (record == null || isAborted(record)) {
      return null;
    }
    return record.isReported || violations.forbids(DUPLICATE_RECORD) ? record.first : null;
  }

  /** Finds for each record the highest one that was acknowledged before it was sent. */
  private void findFloors() {
    var pending =
        new PriorityQueue<Placement>(Comparator.comparingInt(one -> dueSince(one.record)));
    for (SentRecord record : records) {
      Budget.spend(1);
      while (!pending.isEmpty() && dueSince(pending.element().record) < record.sent) {
        Placement placed = pending.remove();
        KeyLog log = placed.record.log;
        if (log.highest == null || placed.offset > log.highest.offset) {
          log.highest = placed;
        }
      }
      record.floor = record.log.highest;
      Placement origin = origin(record);
      if (origin != null && isAcknowledged(record)) {
        pending.add(origin);
      }
    }
  }

  private void polled(KeyLog log, LogSteps.Entry entry, int at, boolean isFinal) {
    Budget.spend(1);
    SentRecord record = log.find(entry.value());
    if (record == null) {
      Object retyped =
          entry.value() instanceof String text ? LogSteps.offset(text) : entry.value().toString();
      if (retyped != null && log.find(retyped) != null) {
        mistyped = Optional.ofNullable(log.find(retyped));
      }
      violations.add(
          "thin-air-read",
          List.of(log.key, entry.value()),
          () -> ofPoll(log, entry, "no client sent to that key", List.of(at)));
      return;
    }
    if (isAborted(record)) {
      violations.add(
          ABORTED_READ,
          record,
          () ->
              ofPoll(
                  log, entry, "only a failed or aborted operation sent", List.of(at, record.sent)));
    } else if (isBefore(at, record.sent)) {
      violations.add(
          "future-read",
          record,
          () -> ofPoll(log, entry, "was only sent later", List.of(at, record.sent)));
    } else if (record.sent != history.partner(at)
        && !isAcknowledged(record)
        && isTransaction(record.sent)
        && violations.forbids(ABORTED_READ)) {
      provenCommits.putIfAbsent(record.sent, at);
    }
    record.lastPoll = at;
    record.isPolledInTheEnd |= isFinal;
    Placement placed = log.place(record, entry.offset(), at);
    if (placed.lastPoll < 0 || history.partner(placed.lastPoll) < history.partner(at)) {
      placed.lastPoll = at;
    }
  }

  /** Jepsen names a transaction {@code send} or {@code poll} if it has no other steps. */
  boolean isTransaction(int invocation) {
    var steps = LogSteps.of(history.value(invocation));
    return history.f(invocation).equals("txn") || steps.sends().size() + steps.polls() > 1;
  }

  private Proof ofPoll(KeyLog log, LogSteps.Entry entry, String which, List<Integer> ops) {
    String because =
        "p%d polled record %s at offset %d of key %s, which %s"
            .formatted(
                history.process(ops.get(0)),
                Notation.value(entry.value()),
                entry.offset(),
                log.key,
                which);
    return new Proof(because, log.key, List.of(entry.offset()), ops);
  }

  private void checkOffsets(KeyLog log) {
    log.sort();
    for (int i = 0; i < log.placements.size(); i++) {
      Budget.spend(1);
      Placement placed = log.placements.get(i);
      Placement first = Objects.requireNonNull(placed.record.first);
      if (first.offset != placed.offset) {
        violations.add(
            DUPLICATE_RECORD,
            placed.record,
            () -> ofTwo("%s is also at offset %d".formatted(first, placed.offset), placed, first));
      }
      if (i > 0 && log.placements.get(i - 1).offset == placed.offset) {
        conflict(placed, log.placements.get(i - 1));
      }
      Placement floor = placed.record.floor;
      if (floor != null
          && placed.offset < floor.offset
          && (isBefore(dueSince(floor.record), placed.record.sent)
              || history.process(floor.record.sent) == history.process(placed.record.sent))) {
        reordered(placed, floor, "was acknowledged before it was sent");
      }
      if (placed.equals(origin(placed.record))) {
        checkOrderOfSteps(placed);
      }
    }
  }

  private void checkOrderOfSteps(Placement placed) {
    KeyLog log = placed.record.log;
    SentRecord earlier = log.previous.get(placed.record);
    while (earlier != null && origin(earlier) == null) {
      earlier = log.previous.get(earlier);
    }
    Placement previous = origin(earlier);
    if (previous != null && placed.offset < previous.offset) {
      reordered(placed, previous, "precedes it in the same operation");
    }
  }

  private void conflict(Placement later, Placement earlier) {
    KeyLog log = later.record.log;
    violations.add(
        CONFLICTING_OFFSET,
        List.of(log.key, later.offset),
        () ->
            ofTwo(
                "offset %d of key %s holds both record %s and record %s"
                    .formatted(
                        later.offset,
                        log.key,
                        Notation.value(earlier.record.value),
                        Notation.value(later.record.value)),
                later,
                earlier));
  }

  private static Proof ofTwo(String because, Placement later, Placement earlier) {
    return new Proof(
        because,
        later.record.log.key,
        List.of(later.offset, earlier.offset),
        List.of(later.shown, earlier.shown));
  }

  private void reordered(Placement low, Placement high, String order) {
    violations.add(
        REORDERED_RECORD,
        low.record,
        () ->
            new Proof(
                "%s is before record %s at offset %d, which %s"
                    .formatted(low, Notation.value(high.record.value), high.offset, order),
                low.record.log.key,
                List.of(low.offset),
                List.of(low.shown, low.record.sent, high.shown, high.record.sent)));
  }
}
