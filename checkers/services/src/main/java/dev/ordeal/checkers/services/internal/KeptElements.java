package dev.ordeal.checkers.services.internal;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.internal.Findings;
import dev.ordeal.checkers.internal.Frequencies;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.internal.finalstate.FinalReads;
import dev.ordeal.checkers.vocabulary.Reading;
import dev.ordeal.history.internal.Notation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Checks a collection that only grows: every acknowledged element is {@linkplain LostElements
 * present} at the end, no element is duplicated, and every element that is read was added.
 *
 * @param add the name of the operation that adds an element
 * @param read the name of the operation that returns all elements
 * @param lost the anomaly name for a missing element
 * @param repeated the anomaly name for a duplicated element
 * @param isOrdered whether each read must have every shorter read as a prefix, and elements must
 *     appear in the real-time order of their additions
 * @param isFresh whether each read must contain all elements acknowledged before it began
 */
public record KeptElements(
    String add, String read, String lost, String repeated, boolean isOrdered, boolean isFresh) {

  /** Returns a copy that also forbids stale reads. */
  public KeptElements fresh() {
    return new KeptElements(add, read, lost, repeated, isOrdered, true);
  }

  /** Returns the acknowledged additions that {@link #judge} reports as lost. */
  List<ClientOperation> lost(Reading reading) {
    return collections(reading).stream().flatMap(one -> one.finalState.lost()).toList();
  }

  private List<OneCollection> collections(Reading reading) {
    var operations = ClientOperation.in(reading, add, read);
    var adds = operations.stream().filter(one -> one.f().equals(add)).toList();
    var finals = FinalState.phase(reading.plain(), adds);
    var byKey = new LinkedHashMap<Object, List<ClientOperation>>();
    for (ClientOperation one : operations) {
      Budget.spend(1);
      byKey.computeIfAbsent(one.key(), any -> new ArrayList<>()).add(one);
    }
    // The vocabulary reads nil as an empty list, so only the recorded result tells them apart.
    Predicate<ClientOperation> isGone =
        one -> reading.recorded().value(one.response().index()) == null;
    return byKey.values().stream().map(all -> collection(all, finals, isGone)).toList();
  }

  public Verdict judge(Reading reading) {
    var collections = collections(reading);
    var adds = collections.stream().flatMap(one -> one.adds.stream()).toList();
    var findings = new Findings();
    for (OneCollection one : collections) {
      one.finalState.check(findings);
      var expected = new ExpectedElements(one.sources);
      one.reads.stream()
          .filter(each -> !expected.explain(each))
          .forEach(each -> checkUnexpected(each, one.sources, findings));
    }
    if (isFresh && findings.isEmpty()) {
      collections.forEach(one -> one.reads.forEach(each -> behind(each, one.adds, findings)));
    }
    if (isOrdered) {
      collections.forEach(one -> disordered(one.reads, one.sources, findings));
    }
    var unread = collections.stream().filter(OneCollection::isUnread).findFirst();
    if (!findings.isEmpty()) {
      boolean isPartial = unread.isPresent() && collections.size() > 1;
      return isPartial ? Findings.asLowerBounds(findings.verdict()) : findings.verdict();
    }
    if (adds.stream().noneMatch(ClientOperation::isOk)) {
      return Verdict.unknown(Gap.Cause.NOTHING_TO_CHECK, "no " + add + " was ever acknowledged");
    }
    if (unread.isPresent()) {
      var deciding = unread.get().finalState.deciding();
      return deciding.undecided("whether anything is lost", read + " succeeded");
    }
    String reason = "every acknowledged element is present exactly once";
    var stats = new LinkedHashMap<String, Long>();
    stats.put("elements", collections.stream().mapToLong(one -> one.sources.all().size()).sum());
    stats.put("acknowledged", adds.stream().filter(ClientOperation::isOk).count());
    return new Verdict(Validity.VALID, List.of(), reason, Evidence.none(), Map.of(), Map.of())
        .withStats(stats);
  }

  /** The additions and successful reads of one key. */
  private record OneCollection(
      List<ClientOperation> adds,
      List<ClientOperation> reads,
      Sources sources,
      LostElements finalState) {

    /** Returns whether no read shows what became of the acknowledged elements. */
    boolean isUnread() {
      return finalState.deciding().reads().isEmpty()
          && adds.stream().anyMatch(ClientOperation::isOk);
    }
  }

  private OneCollection collection(
      List<ClientOperation> all, FinalReads finals, Predicate<ClientOperation> isGone) {
    var adds = all.stream().filter(one -> one.f().equals(add)).toList();
    var reads = all.stream().filter(one -> one.f().equals(read) && one.isOk()).toList();
    return new OneCollection(
        adds,
        reads,
        new Sources(adds),
        new LostElements(lost, isOrdered ? "log" : "set", isGone, finals, adds, reads));
  }

  /** Reports elements in one read that have no source or are duplicated. */
  private void checkUnexpected(ClientOperation read, Sources sources, Findings findings) {
    var counts = new LinkedHashMap<Object, Integer>();
    for (Object value : read.items()) {
      sources.missing(value, read).ifPresent(anomaly -> findings.add(read.element(value), anomaly));
      counts.merge(value, 1, Integer::sum);
    }
    counts.forEach((value, count) -> {
      if (count > 1 && isTooOften(count, sources.of(value))) {
        String times = Frequencies.timesAfterValue(count);
        String because = "%s contains %s %s".formatted(read.who(), Notation.value(value), times);
        var witness =
            ClientOperation.witness(Stream.concat(sources.of(value).stream(), Stream.of(read)));
        findings.add(read.element(value), new Anomaly(repeated, because, witness));
      }
    });
  }

  /** A set may contain an element once. A log may contain it as often as it was appended. */
  private boolean isTooOften(int count, List<ClientOperation> adds) {
    long brought = adds.stream().filter(operation -> !operation.isFailed()).count();
    return !isOrdered || count > brought && brought > 0;
  }

  private static void behind(ClientOperation read, List<ClientOperation> adds, Findings findings) {
    var found = new HashSet<Object>(read.items());
    adds.stream()
        .filter(operation -> operation.isBefore(read) && !found.contains(operation.input()))
        .findFirst()
        .ifPresent(operation -> {
          String because =
              "%s is missing %s, which was acknowledged before the read began"
                  .formatted(read.who(), Notation.value(operation.input()));
          var witness = ClientOperation.witness(Stream.of(operation, read));
          findings.add(read, new Anomaly("stale-read", because, witness));
        });
  }

  private static void disordered(List<ClientOperation> reads, Sources sources, Findings findings) {
    ClientOperation longest = null;
    for (ClientOperation read : reads) {
      Budget.spend(1);
      longest = longest == null || read.items().size() > longest.items().size() ? read : longest;
    }
    if (longest == null) {
      return;
    }
    for (ClientOperation read : reads) {
      Budget.spend(1);
      List<?> own = read.items();
      List<?> other = longest.items();
      if (!other.subList(0, own.size()).equals(own)) {
        int at = Arrays.mismatch(own.toArray(), other.toArray());
        String because =
            ("%s and %s disagree: neither result is a prefix of the other;"
                    + " entry %d is %s in the first, and %s in the second")
                .formatted(
                    read.who(),
                    longest.who(),
                    at + 1,
                    Notation.value(own.get(at)),
                    Notation.value(other.get(at)));
        var witness = ClientOperation.witness(Stream.of(read, longest));
        findings.add(read, new Anomaly("incompatible-order", because, witness));
      }
    }
    swapped(longest, sources, findings);
  }

  /** Reports an element that precedes one that was acknowledged before its own append began. */
  private static void swapped(ClientOperation read, Sources sources, Findings findings) {
    var items = read.items();
    ClientOperation earliest = null;
    for (int at = items.size() - 1; at >= 0; at--) {
      var adds = sources.of(items.get(at));
      if (adds.size() != 1) {
        continue;
      }
      ClientOperation add = adds.get(0);
      if (earliest != null && earliest.isBefore(add)) {
        String because =
            "%s has %s before %s, but the latter was acknowledged before the former was appended"
                .formatted(
                    read.who(), Notation.value(add.input()), Notation.value(earliest.input()));
        var witness = ClientOperation.witness(Stream.of(earliest, add, read));
        findings.add(add, new Anomaly("out-of-order", because, witness));
      }
      earliest = earliest == null || add.end() < earliest.end() ? add : earliest;
    }
  }
}
