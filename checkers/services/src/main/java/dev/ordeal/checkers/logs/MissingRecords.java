package dev.ordeal.checkers.logs;

import static dev.ordeal.checkers.logs.LogAnomaly.CONFLICTING_OFFSET;
import static dev.ordeal.checkers.logs.LogAnomaly.LOST_RECORD;
import static dev.ordeal.checkers.logs.LogAnomaly.REORDERED_RECORD;
import static dev.ordeal.checkers.logs.LogAnomaly.SKIPPED_RECORD;

import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.logs.Violations.Proof;
import dev.ordeal.history.History;
import dev.ordeal.history.internal.Notation;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Decides which records are lost, and which were only skipped. A consumer that is behind proves
 * neither. A record that must be in its log is lost in four cases:
 *
 * <ol>
 *   <li>After the last poll that returned it, a poll returns another record at its offset.
 *   <li>A consumer of the final phase jumps over it, and no poll returns it in that phase.
 *   <li>Any consumer jumps over it although skips are forbidden, and no poll ever returns it.
 *   <li>The final phase reads the log from its beginning up to a record that was sent after this
 *       one was acknowledged, or later in the same transaction, and no poll returns it in that
 *       phase. This needs no offset.
 * </ol>
 *
 * @param finalStart the position from which invocations belong to the final phase
 */
record MissingRecords(
    History history, LogIndex index, Consumers consumers, Violations violations, int finalStart) {

  void reportLosses() {
    for (KeyLog log : index.logs()) {
      Passage passage = consumers.passage(log);
      for (int i = 0; i < log.placements.size(); i++) {
        Budget.spend(1);
        Placement placed = log.placements.get(i);
        Jump last = passage.inTheEnd.over(i);
        Jump first = passage.all.over(i);
        if (last != null && placed.record.lastPoll < finalStart) {
          lost(placed.record, () -> jumpedOver(placed, last));
        } else if (first != null
            && placed.record.lastPoll < 0
            && violations.forbids(SKIPPED_RECORD)) {
          lost(placed.record, () -> jumpedOver(placed, first));
        }
      }
      if (violations.forbids(CONFLICTING_OFFSET)) {
        findReplaced(log.placements);
      }
    }
    if (violations.forbids(REORDERED_RECORD)) {
      index.records.forEach(this::findInScan);
    }
  }

  private void lost(SentRecord record, Supplier<Proof> proof) {
    int due = index.dueSince(record);
    if (due < 0) {
      return;
    }
    record.isLost = true;
    if (index.isAcknowledged(record)) {
      violations.add(LOST_RECORD, record, proof);
    } else {
      violations.add("fractured-commit", record.sent, () -> fractured(proof.get(), due));
    }
  }

  private Proof fractured(Proof ofLoss, int poll) {
    var ops = new ArrayList<>(ofLoss.ops());
    ops.add(poll);
    String because =
        "p%d polled a record of an indeterminate transaction at %s, so it committed; but %s"
            .formatted(
                history.process(poll), Notation.moment(history.time(poll)), ofLoss.because());
    return new Proof(because, ofLoss.keys(), ofLoss.offsets(), ops);
  }

  private Proof jumpedOver(Placement placed, Jump jump) {
    String others =
        placed.record.lastPoll < 0 ? "no poll returned it" : "no final poll returned it";
    return jump.over(
        placed,
        "%s is lost: %s, and %s".formatted(placed, jump.text(history), others),
        placed.shown);
  }

  private void findReplaced(List<Placement> placements) {
    int to = 0;
    while (to < placements.size()) {
      int from = to;
      Placement latest = placements.get(from);
      for (; to < placements.size() && placements.get(to).offset == latest.offset; to++) {
        Budget.spend(1);
        latest = began(placements.get(to)) > began(latest) ? placements.get(to) : latest;
      }
      for (int i = from; i < to && began(latest) >= 0; i++) {
        checkReplaced(placements.get(i), latest);
      }
    }
  }

  private int began(Placement placed) {
    return placed.lastPoll < 0 ? -1 : history.partner(placed.lastPoll);
  }

  private void checkReplaced(Placement placed, Placement other) {
    SentRecord record = placed.record;
    int seen = Math.max(index.dueSince(record), record.lastPoll);
    if (seen >= 0 && index.isBefore(seen, began(other))) {
      lost(
          record,
          () ->
              new Proof(
                  "%s is lost: p%d later polled record %s at that offset"
                      .formatted(
                          placed,
                          history.process(other.lastPoll),
                          Notation.value(other.record.value)),
                  record.log.key,
                  List.of(placed.offset),
                  List.of(other.lastPoll, began(other), placed.shown)));
    }
  }

  private void findInScan(SentRecord record) {
    Budget.spend(1);
    Passage passage = consumers.passage(record.log);
    Placement newest = passage.newest;
    int due = index.dueSince(record);
    if (newest != null && due >= 0 && index.isBefore(due, newest.record.sent)) {
      passedInScan(record, newest, passage.newestPoll);
    }
    Placement first = record.first;
    Integer poll = passage.laterSteps.get(record);
    if (first != null && poll != null) {
      SentRecord earlier = record.log.previous.get(record);
      while (earlier != null && !passage.laterSteps.containsKey(earlier)) {
        passedInScan(earlier, first, poll);
        earlier = record.log.previous.get(earlier);
      }
    }
  }

  private void passedInScan(SentRecord record, Placement later, int poll) {
    if (record.lastPoll < finalStart) {
      lost(
          record,
          () ->
              new Proof(
                  ("%s is lost: the final polls read the log from its beginning up to the later"
                          + " record %s, and none returned it")
                      .formatted(record, Notation.value(later.record.value)),
                  record.log.key,
                  List.of(later.offset),
                  List.of(poll, record.sent, later.record.sent)));
    }
  }

  /** Reports the skipped records that are not already reported as lost. */
  void reportSkips(GroupCheck group) {
    for (KeyLog log : index.logs()) {
      Jumps jumps = consumers.passage(log).all;
      for (int i = 0; i < log.placements.size(); i++) {
        Jump jump = jumps.over(i);
        if (jump != null) {
          skipped(log.placements.get(i), jump, "p" + history.process(jump.poll()));
        }
      }
    }
    group.skips().forEach(skip -> skipped(skip.placed(), skip.jump(), "the group"));
  }

  /**
   * If records may vanish, only a later poll shows that there was something to skip. If offsets may
   * be assigned again, the record must also have had its offset before the jump.
   */
  private void skipped(Placement placed, Jump jump, String who) {
    Budget.spend(1);
    boolean isStillThere = placed.lastPoll >= 0 && index.isBefore(jump.poll(), began(placed));
    if (!index.isAborted(placed.record)
        && !placed.record.isLost
        && (violations.forbids(CONFLICTING_OFFSET) || index.isBefore(placed.shown, jump.poll()))
        && (isStillThere || violations.forbids(LOST_RECORD))) {
      violations.add(
          SKIPPED_RECORD,
          placed,
          () ->
              jump.over(
                  placed,
                  "%s, and so skipped %s".formatted(jump.text(who, history), placed),
                  violations.forbids(LOST_RECORD) ? placed.shown : placed.lastPoll));
    }
  }
}
