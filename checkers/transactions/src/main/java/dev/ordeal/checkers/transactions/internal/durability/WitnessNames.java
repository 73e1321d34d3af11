package dev.ordeal.checkers.transactions.internal.durability;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.internal.finalstate.OtherNames;
import dev.ordeal.checkers.transactions.internal.Crashes;
import dev.ordeal.checkers.transactions.internal.Witness;
import dev.ordeal.checkers.transactions.internal.durability.CommittedWrites.Write;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Names the witnesses of an isolation check, and never changes its validity.
 *
 * <p>The check classifies a witness by its dependency cycle. The rest of the history may show a
 * more specific cause, such as a write that never appeared. The witness then gets the name that
 * {@link KeyDurability} uses, and the name of its cycle becomes one of the {@link OtherNames}.
 */
public final class WitnessNames {
  private static final String STALE = "stale-read";
  private static final Set<String> LATE =
      Set.of(
          STALE,
          "realtime-read-skew",
          "realtime-dirty-write",
          "realtime-circular-information-flow",
          "session-read-skew",
          "session-dirty-write",
          "session-circular-information-flow");
  private static final long WORK_FOR_SYMPTOMS = 50_000_000;

  private final History history;
  private final ReadIndex index;
  private final CommittedWrites committed;
  private final Crashes crashes;

  private WitnessNames(History history) {
    this.history = history;
    index = new ReadIndex(history);
    committed = index.committed;
    crashes = new Crashes(history);
  }

  /**
   * Returns a verdict with one witness for each name, or unchanged if time or memory runs out.
   *
   * @param isStrict whether the level forbids all {@link ReadSymptoms}
   */
  public static Verdict of(History history, Verdict verdict, boolean isStrict) {
    return verdict.anomalies().isEmpty()
        ? verdict
        : Budget.search(
            Budget.UNLIMITED,
            () -> new WitnessNames(history).named(verdict, isStrict),
            limit -> verdict);
  }

  private Verdict named(Verdict verdict, boolean isStrict) {
    var byName = new LinkedHashMap<String, Anomaly>();
    Set<String> others = new TreeSet<>();
    for (Anomaly found : verdict.anomalies()) {
      Anomaly named = cause(found).orElse(found);
      byName.putIfAbsent(named.name(), named);
      others.add(found.name());
    }
    if (isStrict) {
      Budget.search(
          WORK_FOR_SYMPTOMS, () -> new ReadSymptoms(index, others).collect(), limit -> others);
    }
    others.removeAll(byName.keySet());
    return OtherNames.add(
        Verdict.of(List.copyOf(byName.values()))
            .withEvidence(verdict.evidence())
            .withStats(verdict.stats()),
        others);
  }

  private Optional<Anomaly> cause(Anomaly found) {
    boolean isLate = LATE.contains(found.name());
    List<Integer> txns =
        found.witness().stream()
            .filter(op -> !op.isNemesis() && op.type() == Op.Type.INVOKE)
            .map(Op::index)
            .toList();
    List<Write> writes = txns.stream().flatMap(txn -> committed.writesOf(txn).stream()).toList();
    List<KeyRead> reads = txns.stream().flatMap(txn -> index.readsOf(txn).stream()).toList();
    if (found.name().equals("duplicate-element")) {
      return first(reads, this::duplicate);
    }
    if (!isLate && !found.name().equals("read-skew")) {
      return Optional.empty();
    }
    Optional<Anomaly> fractured = first(writes, this::fractured);
    return !isLate
        ? fractured
        : fractured
            .or(() -> first(writes, this::lost))
            .or(() -> first(reads, read -> first(writes, write -> future(found, read, write))))
            .or(() ->
                found.name().equals(STALE)
                    ? Optional.empty()
                    : first(reads, read -> stale(found, read, txns)));
  }

  private static <T> Optional<Anomaly> first(List<T> all, Function<T, Optional<Anomaly>> cause) {
    return all.stream().flatMap(one -> cause.apply(one).stream()).findFirst();
  }

  /**
   * Returns the anomaly of a write that never appeared, although another of its transaction did.
   */
  private Optional<Anomaly> fractured(Write write) {
    // A register shows only a transaction's last write.
    List<Write> all = committed.writesOf(write.txn());
    boolean isNeverRead =
        index.isAbsent(write)
            && all.stream()
                .noneMatch(one -> one.key().equals(write.key()) && !index.showing(one).isEmpty());
    return isNeverRead ? first(all, kept -> fractured(write, kept)) : Optional.empty();
  }

  private Optional<Anomaly> fractured(Write write, Write kept) {
    KeyRead last = index.last(write.key());
    List<KeyRead> showing = index.showing(kept);
    int end = history.partner(write.txn());
    String because =
        "%s %s %s to %s and %s to %s in one transaction; %s saw the first, but no read ever saw the"
            + " second";
    String verb = committed.isList(write.key()) ? "appended" : "wrote";
    return index
        .seenUntil(last, kept)
        // A read during the transaction does not show that the write stays away.
        .filter(seen -> seen != last.txn() || end >= 0 && end < last.txn())
        // The whole transaction may have been lost after it was read.
        .filter(seen ->
            !index.isAbsent(kept)
                && crashes.between(showing.get(showing.size() - 1).txn(), last.txn()).isEmpty())
        .map(seen ->
            anomaly(
                "fractured-commit",
                because.formatted(
                    who(write.txn()),
                    verb,
                    kept.value(),
                    kept.key(),
                    write.value(),
                    write.key(),
                    who(seen)),
                write.txn(),
                seen,
                last.txn()));
  }

  private Optional<Anomaly> lost(Write write) {
    String because = "%s was appended to %s and %s, but is missing from the last read";
    return index
        .proofOfLoss(write)
        .map(proof ->
            anomaly(
                index.nameOfLoss(write),
                because.formatted(
                    write.value(),
                    write.key(),
                    proof == write.txn() ? "acknowledged" : "read by " + who(proof)),
                write.txn(),
                proof,
                index.last(write.key()).txn()));
  }

  private Optional<Anomaly> duplicate(KeyRead read) {
    List<?> list = read.value() instanceof List<?> elements ? elements : List.of();
    for (Write write : committed.writes(read.key())) {
      Budget.spend(list.size());
      if (Collections.frequency(list, write.value()) > 1) {
        String because =
            "%s appears twice in list %s, but was appended once"
                .formatted(write.value(), write.key());
        String retry =
            ", by %s; that append is indeterminate, so it was probably retried"
                .formatted(who(write.txn()));
        return Optional.of(
            anomaly(
                "duplicate-element",
                committed.isAcknowledged(write.txn()) ? because : because + retry,
                write.txn(),
                read.txn()));
      }
    }
    return Optional.empty();
  }

  private Optional<Anomaly> future(Anomaly found, KeyRead read, Write write) {
    Budget.spend(1);
    if (!index.precedes(read.txn(), write.txn()) || !committed.shows(read, write)) {
      return Optional.empty();
    }
    String because =
        "%s read %s from key %s before the transaction that wrote it began"
            .formatted(who(read.txn()), write.value(), write.key());
    // Without real-time order, the reader and the writer alone need not violate the level.
    return Optional.of(
        found.name().startsWith("session-")
            ? new Anomaly(
                "future-read",
                because + ", and this level requires session order: " + found.because(),
                found.witness(),
                found.argument(),
                history.get(history.partner(read.txn())))
            : anomaly("future-read", because, read.txn(), write.txn()));
  }

  private Optional<Anomaly> stale(Anomaly found, KeyRead read, List<Integer> txns) {
    String because = "%s wrote %s to key %s, but %s, which began after that, read an older value";
    return committed.unseen(read).stream()
        .filter(write ->
            txns.contains(write.txn())
                && committed.isAcknowledged(write.txn())
                && index.precedes(write.txn(), read.txn()))
        .findFirst()
        .map(write ->
            new Anomaly(
                STALE,
                because.formatted(who(write.txn()), write.value(), write.key(), who(read.txn())),
                found.witness(),
                List.of(),
                found.breaks()));
  }

  private Anomaly anomaly(String name, String because, int... txns) {
    return Witness.of(history, name, because, IntStream.of(txns).distinct());
  }

  private String who(int txn) {
    return "p" + history.process(txn);
  }
}
