package dev.ordeal.checkers.transactions.internal.durability;

import dev.ordeal.checkers.EndPhase;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.internal.Findings;
import dev.ordeal.checkers.internal.finalstate.FinalReads;
import dev.ordeal.checkers.internal.finalstate.FinalReads.Deciding;
import dev.ordeal.checkers.transactions.internal.Crashes;
import dev.ordeal.checkers.transactions.internal.isolation.Rule;
import dev.ordeal.history.History;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Checks that transactions on lists and registers are durable. On each node, the last read of each
 * key in the final phase must reflect every committed write. A list must contain every committed
 * element. A register must hold a value that no committed write has replaced.
 */
public final class KeyDurability {
  private final History history;
  private final Rule rule;
  private final CommittedWrites committed;
  private final FinalReads finals;

  /** Prepares to check a history whose transactions are isolated by this rule. */
  public KeyDurability(History history, Rule rule) {
    this.history = history;
    this.rule = rule;
    committed = new CommittedWrites(history, rule);
    finals = new FinalReads(history, Long.MAX_VALUE);
  }

  /** Returns the verdict. Without a final heal, a missing write may be lost or merely late. */
  public Verdict verdict() {
    if (EndPhase.begin(history).isEmpty()) {
      return missing()
          .map(missing ->
              Verdict.unknown(
                  Gap.Cause.FINAL_STATE_UNKNOWN,
                  "cannot decide whether writes are lost or late,"
                      + " because the history has no final heal: "
                      + missing))
          .orElseGet(Verdict::valid);
    }
    var crashes = new Crashes(history);
    var deciding = deciding();
    var losses = new Losses(committed, reads(deciding));
    if (rule.includes(Rule.PARALLEL)) {
      losses.addOverwritten(history, crashes);
    }
    Verdict verdict = new LossReport(history, committed, losses, crashes, finals).verdict();
    List<Object> unread =
        committed.keys().stream().filter(key -> losses.reads(key).isEmpty()).toList();
    if (unread.isEmpty()) {
      return verdict;
    }
    if (verdict.validity() == Validity.INVALID) {
      return Findings.asLowerBounds(verdict);
    }
    return Objects.requireNonNull(deciding.get(unread.get(0)))
        .undecided(
            "whether the writes to %d of %d keys are durable"
                .formatted(unread.size(), committed.keys().size()),
            "read of " + unread.get(0) + " succeeded");
  }

  /** Returns a note on acknowledged writes that the last reads miss, for a check without them. */
  public Optional<String> note() {
    return missing()
        .map(missing ->
            "Possible data loss: "
                + missing
                + ". Isolation alone allows such stale reads; durability was not checked.");
  }

  private Optional<String> missing() {
    var reads = EndPhase.begin(history).isPresent() ? reads(deciding()) : lastReads();
    var lost =
        new Losses(committed, reads)
            .everywhere().stream()
                .map(Losses.Loss::write)
                .filter(write -> committed.isAcknowledged(write.txn()))
                .toList();
    return lost.stream()
        .findFirst()
        .map(first ->
            "%d committed %s missing from the last reads, first %s of key %s"
                .formatted(
                    lost.size(),
                    lost.size() == 1 ? "write is" : "writes are",
                    first.value(),
                    first.key()));
  }

  /** Returns the deciding reads of every key that was read at the end or has a committed write. */
  private Map<Object, Deciding<KeyRead>> deciding() {
    var byKey = new LinkedHashMap<Object, List<KeyRead>>();
    KeyRead.after(history, EndPhase.begin(history).orElseThrow())
        .forEach(read -> byKey.computeIfAbsent(read.key(), any -> new ArrayList<>()).add(read));
    committed.keys().forEach(key -> byKey.putIfAbsent(key, List.of()));
    var deciding = new LinkedHashMap<Object, Deciding<KeyRead>>();
    byKey.forEach((key, reads) -> deciding.put(key, deciding(reads)));
    return deciding;
  }

  private Deciding<KeyRead> deciding(List<KeyRead> reads) {
    return finals.deciding(
        reads, read -> history.get(read.txn()), read -> committed.missing(read).isEmpty());
  }

  private static Map<Object, List<KeyRead>> reads(Map<Object, Deciding<KeyRead>> deciding) {
    var reads = new LinkedHashMap<Object, List<KeyRead>>();
    deciding.forEach((key, ofKey) -> reads.put(key, ofKey.reads()));
    return reads;
  }

  private Map<Object, List<KeyRead>> lastReads() {
    var byKey = new LinkedHashMap<Object, List<KeyRead>>();
    KeyRead.after(history, -1).forEach(read -> byKey.put(read.key(), List.of(read)));
    return byKey;
  }
}
