package dev.ordeal.checkers.logs;

import static dev.ordeal.checkers.logs.LogAnomaly.ABORTED_READ;
import static dev.ordeal.checkers.logs.LogAnomaly.LOST_RECORD;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.finalstate.FinalReads;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.history.History;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Runs the checks of one history of logs, and decides whether it has the evidence for a pass. */
final class OffsetLogCheck {
  private final History history;
  private final Violations violations;
  private final LogIndex index;
  private final FinalReads finals;

  OffsetLogCheck(History history, Set<LogAnomaly> allowed) {
    this.history = history;
    this.violations = new Violations(history, allowed);
    this.index = new LogIndex(history, violations);
    this.finals = new FinalReads(history, -1);
  }

  Verdict verdict() {
    var repeated = index.readSends();
    if (repeated.isPresent()) {
      return Verdict.unknown(
          Gap.Cause.UNREADABLE_HISTORY,
          repeated.get() + " is sent twice: give each send of a key a value of its own");
    }
    int finalStart = finalStart();
    index.readResults(finalStart);
    if (index.mistyped.isPresent()) {
      return Verdict.unknown(
          Gap.Cause.UNREADABLE_HISTORY,
          index.mistyped.get() + " occurs both as text and as a number: record it in one way");
    }
    if (violations.forbids(ABORTED_READ)) {
      new EarlyReads(history, index, violations).report();
    }
    var group = new GroupCheck(history, index);
    var stalls = new StallCheck(history, finals, index, violations);
    int unexplained = checkConsumers(group, stalls, finalStart);
    Verdict ofCommits = new CommitCheck(history, finals, violations).check();
    if (!violations.findings.isEmpty()) {
      return violations.findings.verdict();
    }
    if (unexplained >= 0) {
      return Verdict.unknown(
          Gap.Cause.CHECK_UNDECIDED,
          ("the member p%d jumped within one transaction, and this file does not show whether a"
                  + " rebalance moved it: check history.edn, which has the field :rebalance-log")
              .formatted(history.process(unexplained)));
    }
    Verdict ofRecords = withoutViolations();
    if (ofRecords.validity() != Verdict.Validity.VALID) {
      return ofRecords;
    }
    return ofCommits.validity() != Verdict.Validity.VALID
        ? ofCommits
        : stalls.unfinished(group).orElse(ofRecords.withEvidence(ofCommits.evidence()));
  }

  /**
   * Reports the lost and skipped records, and returns {@link Consumers#unexplained}. The jumps of
   * the consumers can fill a small heap, so they must not outlive this method.
   */
  private int checkConsumers(GroupCheck group, StallCheck stalls, int finalStart) {
    var consumers = new Consumers(history, index, violations, group, stalls, finalStart);
    consumers.follow();
    var missing = new MissingRecords(history, index, consumers, violations, finalStart);
    if (violations.forbids(LOST_RECORD)) {
      missing.reportLosses();
    }
    stalls.report(StallCheck.Role.SCAN);
    missing.reportSkips(group);
    // A consumer that skips records may have skipped the last one.
    if (violations.findings.isEmpty()) {
      stalls.report(StallCheck.Role.CONSUMER);
      stalls.report(StallCheck.Role.GROUP);
    }
    return consumers.unexplained;
  }

  /** Returns the position from which invocations belong to the final phase. */
  private int finalStart() {
    int low = 0;
    int high = history.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (finals.isFinal(history.get(middle))) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }

  private Verdict withoutViolations() {
    List<SentRecord> acknowledged = index.records.stream().filter(index::isAcknowledged).toList();
    if (acknowledged.isEmpty()) {
      return Verdict.unknown(Gap.Cause.NOTHING_TO_CHECK, "no send was ever acknowledged");
    }
    // The sends of a trial's final phase only mark the ends of the logs, or probe the nodes.
    int heal = FinalWindow.in(history).map(FinalWindow::heal).orElse(history.size());
    if (acknowledged.stream().noneMatch(record -> record.sent < heal && record.lastPoll >= 0)) {
      return Verdict.unknown(
          Gap.Cause.NOTHING_TO_CHECK,
          "no poll returned an acknowledged record of the load: check how the client seeks and"
              + " polls");
    }
    List<SentRecord> unseen =
        index.records.stream().filter(one -> one.sent < heal && isUnseen(one)).toList();
    boolean isShown =
        violations.forbids(LOST_RECORD)
            ? unseen.isEmpty()
            : acknowledged.stream().anyMatch(one -> one.isPolledInTheEnd);
    if (!isShown && !unseen.isEmpty()) {
      return finals.undecided(
          "whether records are lost (%d, such as %s)".formatted(unseen.size(), unseen.get(0)),
          "poll returned them");
    }
    return Verdict.valid().withStats(Map.of("records", (long) acknowledged.size()));
  }

  /** An indeterminate transaction may be torn until a poll has returned each of its records. */
  private boolean isUnseen(SentRecord record) {
    return index.isAcknowledged(record)
        ? !record.isPolledInTheEnd
        : index.dueSince(record) >= 0 && record.lastPoll < 0;
  }
}
