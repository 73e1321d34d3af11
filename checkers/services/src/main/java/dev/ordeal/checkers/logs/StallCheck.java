package dev.ordeal.checkers.logs;

import static dev.ordeal.checkers.logs.LogAnomaly.LOST_RECORD;
import static dev.ordeal.checkers.logs.LogAnomaly.SKIPPED_RECORD;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.finalstate.FinalReads;
import dev.ordeal.checkers.internal.timeline.DamagedNodes;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.checkers.logs.internal.LogSteps;
import dev.ordeal.history.History;
import dev.ordeal.history.internal.Notation;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the readers of a trial's final phase that do not get to the ends of the logs. One whose
 * polls made no progress for the last half of the recovery time has stalled. One that still
 * receives records is only slow, which leaves the verdict open. Mutable.
 */
final class StallCheck {
  /** Who polls. */
  enum Role {
    /** The consumers of one node that seek in the final phase. */
    SCAN,
    /** A consumer that continues from before that phase. */
    CONSUMER,
    /** All members of the group. */
    GROUP
  }

  private static final String GROUP = "the polls of the group";

  private static final class Reader {
    final Role role;

    /** For each key, where its last batch ended. A group may go back, and progress from there. */
    final Map<String, Long> latest = new HashMap<>();

    Map<String, Long> passed = Map.of();

    /** The completions of the first poll since its last progress, or -1, and of the last poll. */
    int idleSince = -1;

    int last;

    Reader(Role role) {
      this.role = role;
    }
  }

  private final History history;
  private final FinalReads finals;
  private final LogIndex index;
  private final Violations violations;
  private final Optional<FinalWindow> window;
  private final DamagedNodes damaged;
  private final Map<String, Reader> readers = new LinkedHashMap<>();

  StallCheck(History history, FinalReads finals, LogIndex index, Violations violations) {
    this.history = history;
    this.finals = finals;
    this.index = index;
    this.violations = violations;
    this.window = FinalWindow.in(history);
    this.damaged = DamagedNodes.in(history);
  }

  /** Returns whether the history has the final phase of a trial, unlike an imported one. */
  boolean isOfTrial() {
    return window.isPresent();
  }

  /** A consumer that may skip records cannot be expected to receive the last one. */
  private boolean mustCatchUp(Role role) {
    return violations.forbids(LOST_RECORD)
        && (role == Role.SCAN || violations.forbids(SKIPPED_RECORD));
  }

  /**
   * Observes a successful poll of the final phase.
   *
   * @param passed for each key, the highest offset that the reader has passed with this poll
   */
  void observe(Role role, int poll, List<LogSteps.Batch> batches, Map<String, Long> passed) {
    String node = finals.reader(history.process(poll));
    if (!mustCatchUp(role) || damaged.isOutOfService(node)) {
      return;
    }
    String name =
        switch (role) {
          case SCAN -> "the polls on " + node;
          case CONSUMER -> "the polls of p" + history.process(poll);
          case GROUP -> GROUP;
        };
    Reader reader = readers.computeIfAbsent(name, any -> new Reader(role));
    boolean hasProgress = false;
    for (LogSteps.Batch batch : batches) {
      Long before = reader.latest.put(batch.key(), batch.highest());
      hasProgress |= before == null || before < batch.highest();
    }
    if (hasProgress || reader.idleSince < 0) {
      reader.idleSince = hasProgress ? -1 : poll;
    }
    reader.passed = passed;
    reader.last = poll;
  }

  /** Reports the readers of one role that have stalled. */
  void report(Role role) {
    long halfway = window.map(FinalWindow::halfway).orElse(Long.MIN_VALUE);
    readers.forEach((name, reader) -> {
      if (reader.role == role
          && reader.idleSince >= 0
          && history.time(history.partner(reader.idleSince)) <= halfway
          && finals.isAtDeadline(history.get(history.partner(reader.last)))) {
        ahead(reader.passed)
            .filter(one -> history.time(index.dueSince(one.record)) <= halfway)
            .findFirst()
            .ifPresent(one -> violations.add("stalled-poll", name, () -> proof(name, reader, one)));
      }
    });
  }

  private Stream<Placement> ahead(Map<String, Long> passed) {
    return passed.entrySet().stream()
        .flatMap(position -> {
          KeyLog log = index.log(position.getKey());
          return log.placements.stream().skip(log.indexAbove(position.getValue()));
        })
        .filter(one -> index.isAcknowledged(one.record) && !one.record.isLost);
  }

  private Violations.Proof proof(String name, Reader reader, Placement ahead) {
    String because =
        "%s was acknowledged, but %s did not reach it, and returned nothing new from %s until %s"
            .formatted(
                ahead,
                name,
                Notation.moment(history.time(reader.idleSince)),
                finals.when(history.get(history.partner(reader.last))));
    return new Violations.Proof(
        because,
        ahead.record.log.key,
        List.of(),
        List.of(reader.last, reader.idleSince, ahead.record.sent));
  }

  /**
   * Returns the inconclusive verdict if a key accepted no send of the final phase, or if a scan or
   * the group did not get to the first such record.
   */
  Optional<Verdict> unfinished(GroupCheck group) {
    int heal = window.map(FinalWindow::heal).orElse(history.size());
    var markers = new HashMap<KeyLog, Integer>();
    var late = index.records.stream().filter(one -> one.sent > heal).toList();
    late.stream()
        .filter(index::isAcknowledged)
        .forEach(one -> markers.putIfAbsent(one.log, one.sent));
    for (SentRecord one : late) {
      if (!markers.containsKey(one.log)) {
        return Optional.of(
            finals.undecided(
                "whether key %s has recovered".formatted(one.log.key), "send to it succeeded"));
      }
    }
    var positions = new LinkedHashMap<String, Map<String, Long>>();
    readers.forEach(
        (name, reader) -> positions.put(name, reader.role == Role.SCAN ? reader.passed : Map.of()));
    if (isOfTrial() && mustCatchUp(Role.GROUP) && group.hasMembers()) {
      if (!group.hasReceived && group.lastFailure >= 0) {
        return Optional.of(
            Verdict.unknown(
                Gap.Cause.NOTHING_TO_CHECK,
                "the group never received a record: check its settings. The last error was: "
                    + history.get(group.lastFailure).error()));
      }
      positions.put(GROUP, group.passed());
    }
    return positions.entrySet().stream()
        .flatMap(reader ->
            ahead(reader.getValue())
                .filter(one -> one.record.sent <= markers.getOrDefault(one.record.log, heal))
                .map(one ->
                    finals.undecided(
                        "whether %s reach %s".formatted(reader.getKey(), one),
                        "such poll returned it")))
        .findFirst();
  }
}
