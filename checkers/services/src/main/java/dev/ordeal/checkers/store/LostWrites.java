package dev.ordeal.checkers.store;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.EndPhase;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.internal.Findings;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.internal.finalstate.FinalReads;
import dev.ordeal.checkers.internal.finalstate.FinalReads.Deciding;
import dev.ordeal.checkers.internal.finalstate.Shortfall;
import dev.ordeal.checkers.store.internal.KeyUpdates;
import dev.ordeal.checkers.store.internal.KeyUpdates.Read;
import dev.ordeal.checkers.store.internal.KeyUpdates.Update;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.Notation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that every acknowledged write is still present after the final heal. An eventually
 * consistent store can guarantee this.
 *
 * <p>A read <em>misses</em> a write that was acknowledged before the read began if it returns
 * neither that write nor one that may have followed it. Each node's final value of a key is taken
 * from {@linkplain FinalReads one read}, normally its last. If all these reads miss a write, the
 * write is lost: {@code lost-write} if the key has no value, and {@code lost-update} if it has an
 * older one. If only some reads miss it, the replicas diverge.
 *
 * <p>In a history without a final heal, the final reads of a key are those that began after its
 * last acknowledged write. Replicas may not have had time to catch up, so only a key without a
 * value is reported, and any other miss is inconclusive.
 */
final class LostWrites implements Checker {

  /** A deciding read that misses a write, and a deciding read that does not, if there is one. */
  private record Miss(
      Object key, KeyUpdates updates, Update write, Read read, Optional<Read> right) {
    String name() {
      if (right.isPresent()) {
        return Shortfall.DIVERGENT;
      }
      if (read.value() == null && updates.sources(read).isEmpty()) {
        return "lost-write";
      }
      if (!updates.sources(read).isEmpty()) {
        return "lost-update";
      }
      return updates.writers(read).isEmpty() ? "thin-air-read" : "aborted-read";
    }
  }

  @Override
  public Verdict check(History history) {
    var keys = KeyUpdates.of(history);
    keys.values().removeIf(key -> key.acknowledged().isEmpty());
    if (keys.isEmpty()) {
      return Verdict.unknown(Gap.Cause.NOTHING_TO_CHECK, "no write was ever acknowledged");
    }
    var finals = new FinalReads(history, -1);
    boolean isHealed = EndPhase.begin(history).isPresent();
    var misses = new ArrayList<Miss>();
    var unread = new LinkedHashMap<Object, Deciding<Read>>();
    keys.forEach((key, updates) -> {
      Budget.spend(updates.acknowledged().size());
      var deciding = deciding(updates, finals, isHealed);
      if (deciding.reads().isEmpty()) {
        unread.put(key, deciding);
      }
      miss(key, updates, deciding.reads()).ifPresent(misses::add);
    });
    var stats = new LinkedHashMap<String, Long>();
    stats.put("keys", (long) keys.size());
    stats.put(
        "acknowledged", keys.values().stream().mapToLong(key -> key.acknowledged().size()).sum());
    stats.put("lost", (long) misses.size());
    stats.put("unread", (long) unread.size());
    Verdict verdict =
        misses.isEmpty() ? kept(keys.size(), unread) : missed(misses, finals, isHealed);
    return (unread.isEmpty() ? verdict : Findings.asLowerBounds(verdict)).withStats(stats);
  }

  private static Deciding<Read> deciding(KeyUpdates updates, FinalReads finals, boolean isHealed) {
    long lastWrite = updates.acknowledged().stream().mapToLong(Update::end).max().orElseThrow();
    var reads =
        updates.reads().stream().filter(read -> isHealed || read.invoke().time() > lastWrite);
    return finals.deciding(reads.toList(), Read::invoke, read -> updates.missedBy(read).isEmpty());
  }

  private static Optional<Miss> miss(Object key, KeyUpdates updates, List<Read> deciding) {
    return Shortfall.in(deciding, read -> updates.missedBy(read).isPresent())
        .map(one ->
            new Miss(
                key,
                updates,
                updates.missedBy(one.missing()).orElseThrow(),
                one.missing(),
                one.holding()));
  }

  private static Verdict kept(int keys, Map<Object, Deciding<Read>> unread) {
    if (!unread.isEmpty()) {
      var first = unread.entrySet().iterator().next();
      return first
          .getValue()
          .undecided(
              "whether the writes of %d of %d keys are lost, such as key %s"
                  .formatted(unread.size(), keys, Notation.value(first.getKey())),
              "read of them succeeded");
    }
    String reason = "the final reads show every acknowledged write of " + keys + " keys";
    return new Verdict(Validity.VALID, List.of(), reason, Evidence.none(), Map.of(), Map.of());
  }

  private static Verdict missed(List<Miss> misses, FinalReads finals, boolean isHealed) {
    var findings = new Findings();
    misses.stream()
        .filter(miss -> isHealed || miss.name().equals("lost-write"))
        .sorted(Comparator.comparingInt(miss -> miss.updates.writers(miss.read).size()))
        .forEach(miss -> findings.add(miss.key, miss.name(), () -> anomaly(miss, finals)));
    if (!findings.isEmpty()) {
      return findings.verdict();
    }
    Miss first = misses.get(0);
    return EndPhase.untold(
        "whether %s to key %s, which the last reads miss, is lost"
            .formatted(describe(first.write), Notation.value(first.key)));
  }

  private static Anomaly anomaly(Miss miss, FinalReads finals) {
    Read read = miss.read;
    String because =
        "key %s: %s was acknowledged at %s, but %s returns %s, %s%s"
            .formatted(
                Notation.value(miss.key),
                describe(miss.write),
                Notation.moment(miss.write.end()),
                miss.right.isPresent() ? finals.server(read.invoke()) : "the last read",
                value(miss),
                finals.when(read.invoke()),
                miss.right
                    .map(right ->
                        "; %s returns %s"
                            .formatted(
                                finals.server(right.invoke()), Notation.value(right.value())))
                    .orElse(""));
    var writes =
        Stream.concat(miss.updates.writers(read).stream(), Stream.of(miss.write))
            .map(Update::operation)
            .flatMap(one -> Stream.concat(Stream.of(one.invoke()), one.completion().stream()));
    var reads =
        Stream.concat(miss.right.stream(), Stream.of(read))
            .flatMap(one -> Stream.of(one.invoke(), one.response()));
    var witness = Stream.concat(writes, reads).sorted(Comparator.comparingInt(Op::index)).toList();
    return new Anomaly(miss.name(), because, witness, List.of(), read.response());
  }

  private static String value(Miss miss) {
    String value = Notation.value(miss.read.value());
    if (!miss.updates.sources(miss.read).isEmpty()) {
      return "the older value " + value;
    }
    return miss.read.value() == null ? "no value" : value + ", which no successful write stored";
  }

  private static String describe(Update write) {
    return "p%d's %s of %s"
        .formatted(
            write.operation().process(), write.operation().f(), Notation.value(write.value()));
  }
}
