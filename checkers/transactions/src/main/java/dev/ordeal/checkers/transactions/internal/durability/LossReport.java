package dev.ordeal.checkers.transactions.internal.durability;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Count;
import dev.ordeal.checkers.internal.finalstate.FinalReads;
import dev.ordeal.checkers.internal.finalstate.Shortfall;
import dev.ordeal.checkers.transactions.internal.Crashes;
import dev.ordeal.checkers.transactions.internal.Witness;
import dev.ordeal.checkers.transactions.internal.durability.CommittedWrites.Write;
import dev.ordeal.checkers.transactions.internal.durability.Losses.Loss;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Turns the writes that the durability check found to be lost into a verdict. It classifies the
 * losses by anomaly name, counts them, and builds one witness for each kind.
 */
final class LossReport {
  private final History history;
  private final CommittedWrites committed;
  private final Losses losses;
  private final Crashes crashes;
  private final FinalReads finals;
  private final List<Anomaly> anomalies = new ArrayList<>();
  private final Map<String, Count> counts = new LinkedHashMap<>();
  private final Map<Integer, Optional<Write>> survivors = new HashMap<>();

  LossReport(
      History history,
      CommittedWrites committed,
      Losses losses,
      Crashes crashes,
      FinalReads finals) {
    this.history = history;
    this.committed = committed;
    this.losses = losses;
    this.crashes = crashes;
    this.finals = finals;
  }

  Verdict verdict() {
    List<Loss> all = losses.everywhere();
    acknowledged(all.stream().filter(this::isAcknowledged).toList());
    fractured(all.stream().filter(loss -> !isWhole(loss)).toList());
    readOnly(all.stream().filter(loss -> isWhole(loss) && !isAcknowledged(loss)).toList());
    divergent(losses.onSomeNodes());
    return Verdict.of(anomalies).withCounts(counts);
  }

  private void acknowledged(List<Loss> lost) {
    if (lost.isEmpty()) {
      return;
    }
    Loss example = lost.stream().filter(this::isWhole).findFirst().orElse(lost.get(0));
    // A later write to a register can hide a loss, so that count is a lower bound.
    boolean isList = committed.isList(example.write().key());
    var count = new Count(lost.size(), isList);
    String because =
        "%s committed %s of %s %s lost: %s and was acknowledged, but %s"
            .formatted(
                count,
                plural(isList ? "append" : "write", lost.size()),
                transactions(lost) + " " + plural("transaction", transactions(lost)),
                lost.size() == 1 ? "is" : "are",
                did(example.write()),
                missed(example));
    add(isList ? "lost-append" : "lost-write", count, because, example, IntStream.empty());
  }

  private void fractured(List<Loss> lost) {
    if (lost.isEmpty()) {
      return;
    }
    Loss example = lost.get(0);
    Write kept = survivor(example).orElseThrow();
    String because =
        "%s and %s to %s in one transaction; the second write survived, but %s"
            .formatted(did(example.write()), kept.value(), kept.key(), missed(example));
    var proof = IntStream.of(losses.showing(kept).get(0).txn());
    add("fractured-commit", count(lost), because, example, proof);
  }

  /** These transactions were never acknowledged, but another transaction read them. */
  private void readOnly(List<Loss> lost) {
    if (lost.isEmpty()) {
      return;
    }
    Loss example = lost.get(0);
    int reader = committed.firstReader(example.write().txn()).orElseThrow();
    String because =
        "%s in an indeterminate transaction that p%d read from, but %s"
            .formatted(did(example.write()), history.process(reader), missed(example));
    add("dirty-read", count(lost), because, example, IntStream.of(reader));
  }

  private void divergent(List<Loss> lost) {
    if (lost.isEmpty()) {
      return;
    }
    Loss example = lost.get(0);
    KeyRead good =
        losses.reads(example.write().key()).stream()
            .filter(read -> !committed.missing(read).contains(example.write()))
            .findFirst()
            .orElseThrow();
    String because =
        "%d committed %s did not reach every node: %s, which %s has, but %s"
            .formatted(
                lost.size(),
                plural("write", lost.size()),
                did(example.write()),
                finals.server(history.get(good.txn())),
                missed(example));
    var count = new Count(lost.size(), committed.isList(example.write().key()));
    add(Shortfall.DIVERGENT, count, because, example, IntStream.of(good.txn()));
  }

  private void add(String name, Count count, String because, Loss loss, IntStream others) {
    var shown = IntStream.concat(IntStream.of(loss.write().txn(), loss.read().txn()), others);
    Optional<Op> crash = crash(loss);
    String cause = crash.map(op -> "; in between came " + Crashes.describe(op)).orElse("");
    Anomaly anomaly = Witness.of(history, name, because + cause, shown.distinct());
    anomalies.add(crash.map(op -> Crashes.showing(op, anomaly)).orElse(anomaly));
    counts.put(name, count);
  }

  /** Returns the crash between the last read that showed a write and the first that missed it. */
  private Optional<Op> crash(Loss loss) {
    Write write = loss.write();
    List<KeyRead> reads =
        KeyRead.after(history, write.txn())
            .filter(read -> read.key().equals(write.key()) && read.txn() <= loss.read().txn())
            .toList();
    int shown = write.txn();
    int missed = loss.read().txn();
    for (int i = reads.size() - 1; i >= 0 && shown == write.txn(); i--) {
      int reader = reads.get(i).txn();
      if (committed.shows(reads.get(i), write)) {
        shown = reader;
      } else if (reader > history.partner(write.txn())) {
        missed = reader;
      }
    }
    int from = shown;
    return crashes
        .between(from, missed)
        .or(() -> crashes.between(from, loss.read().txn()))
        .or(() -> crashes.between(write.txn(), loss.read().txn()));
  }

  private String did(Write write) {
    return "p%d %s %s to %s"
        .formatted(
            history.process(write.txn()),
            committed.isList(write.key()) ? "appended" : "wrote",
            write.value(),
            write.key());
  }

  private String missed(Loss loss) {
    KeyRead read = loss.read();
    Op invocation = history.get(read.txn());
    String found =
        committed.isList(read.key())
            ? "lacks " + loss.write().value()
            : read.value() == null
                ? "returned no value"
                : "returned the older value " + read.value();
    return read.isUpdate()
        ? "p%d's later update of %s %s".formatted(invocation.process(), read.key(), found)
        : "the last read of %s at %s (%s) %s"
            .formatted(read.key(), finals.server(invocation), finals.when(invocation), found);
  }

  private boolean isAcknowledged(Loss loss) {
    return committed.isAcknowledged(loss.write().txn());
  }

  private boolean isWhole(Loss loss) {
    return survivor(loss).isEmpty();
  }

  /** Returns a write of the same transaction that a deciding read shows. */
  private Optional<Write> survivor(Loss loss) {
    return survivors.computeIfAbsent(
        loss.write().txn(),
        txn ->
            committed.writesOf(txn).stream()
                .filter(write -> !losses.showing(write).isEmpty())
                .findFirst());
  }

  private Count count(List<Loss> lost) {
    return new Count(transactions(lost), committed.isList(lost.get(0).write().key()));
  }

  private static long transactions(List<Loss> lost) {
    return lost.stream().map(loss -> loss.write().txn()).distinct().count();
  }

  private static String plural(String noun, long count) {
    return count == 1 ? noun : noun + "s";
  }
}
