package dev.ordeal.checkers.services;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.internal.Findings;
import dev.ordeal.checkers.vocabulary.Reading;
import dev.ordeal.history.Notation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Judges what is kept of what was brought: each acknowledged element is {@linkplain LostElements
 * there} in the end, none is there too often, and none that nobody brought.
 *
 * @param add the function that brings an element
 * @param read the function that answers all there are
 * @param lost what an element that is gone is called
 * @param repeated what one that is there too often is called
 * @param isOrdered whether each read continues every shorter one, and elements stand in the order
 *     in which they were brought, as far as that is certain
 * @param isFresh whether each read finds all that was acknowledged before it began
 */
record KeptElements(
    String add, String read, String lost, String repeated, boolean isOrdered, boolean isFresh) {

  /** The same of a collection that is never behind. */
  KeptElements fresh() {
    return new KeptElements(add, read, lost, repeated, isOrdered, true);
  }

  Verdict judge(Reading reading) {
    var adds = ClientOperation.in(reading, add);
    var reads = ClientOperation.in(reading, read).stream().filter(ClientOperation::isOk).toList();
    var sources = new Sources(adds);
    var finals = FinalState.phase(reading.plain(), adds);
    var finalState = new LostElements(lost, finals, adds, reads);
    var findings = new Findings();
    finalState.check(findings);
    reads.forEach(one -> strange(one, sources, findings));
    if (isFresh && findings.isEmpty()) {
      reads.forEach(one -> behind(one, adds, findings));
    }
    if (isOrdered) {
      disordered(reads, sources, findings);
    }
    if (!findings.isEmpty()) {
      return findings.verdict();
    }
    if (adds.stream().noneMatch(ClientOperation::isOk)) {
      return Verdict.unknown("no " + add + " was ever acknowledged");
    }
    if (finalState.deciding().reads().isEmpty()) {
      return finalState.deciding().undecided("whether anything is lost", read + " succeeded");
    }
    String reason = "all that was acknowledged is there, once";
    var stats = new LinkedHashMap<String, Long>();
    stats.put("elements", (long) sources.all().size());
    stats.put("acknowledged", adds.stream().filter(ClientOperation::isOk).count());
    return new Verdict(Validity.VALID, List.of(), reason, Evidence.none(), Map.of(), Map.of())
        .withStats(stats);
  }

  /** What one read finds that cannot be there, or not so often. */
  private void strange(ClientOperation read, Sources sources, Findings findings) {
    var counts = new HashMap<Object, Integer>();
    for (Object value : read.items()) {
      sources.missing(value, read).ifPresent(anomaly -> findings.add(value, anomaly));
      int count = counts.merge(value, 1, Integer::sum);
      if (count > 1 && isTooOften(count, sources.of(value))) {
        String because = "%s finds %s %d times".formatted(read.who(), Notation.value(value), count);
        var witness =
            ClientOperation.witness(Stream.concat(sources.of(value).stream(), Stream.of(read)));
        findings.add(value, new Anomaly(repeated, because, witness));
      }
    }
  }

  /** A set has each element once, however often it was added; a log has it as often. */
  private boolean isTooOften(int count, List<ClientOperation> adds) {
    long brought = adds.stream().filter(operation -> !operation.isFailed()).count();
    return !isOrdered || count > brought && brought > 0;
  }

  private static void behind(ClientOperation read, List<ClientOperation> adds, Findings findings) {
    var found = new HashSet<Object>(read.items());
    adds.stream()
        .filter(operation -> operation.isBefore(read) && !found.contains(operation.input()))
        .findFirst()
        .ifPresent(
            operation -> {
              String because =
                  "%s does not find %s, which was acknowledged before it began"
                      .formatted(read.who(), Notation.value(operation.input()));
              var witness = ClientOperation.witness(Stream.of(operation, read));
              findings.add(read, new Anomaly("stale-read", because, witness));
            });
  }

  private static void disordered(List<ClientOperation> reads, Sources sources, Findings findings) {
    ClientOperation longest = null;
    for (ClientOperation read : reads) {
      longest = longest == null || read.items().size() > longest.items().size() ? read : longest;
    }
    if (longest == null) {
      return;
    }
    for (ClientOperation read : reads) {
      int shared = read.items().size();
      if (!longest.items().subList(0, shared).equals(read.items())) {
        String because =
            "neither %s nor %s continues what the other one shows"
                .formatted(read.who(), longest.who());
        var witness = ClientOperation.witness(Stream.of(read, longest));
        findings.add(read, new Anomaly("incompatible-order", because, witness));
      }
    }
    swapped(longest, sources, findings);
  }

  /** Who stands before somebody who was there before it began. */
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
            "%s shows %s before %s, which was acknowledged before the other one was brought"
                .formatted(
                    read.who(), Notation.value(add.input()), Notation.value(earliest.input()));
        var witness = ClientOperation.witness(Stream.of(earliest, add, read));
        findings.add(add, new Anomaly("out-of-order", because, witness));
      }
      earliest = earliest == null || add.end() < earliest.end() ? add : earliest;
    }
  }
}
