package dev.ordeal.checkers.services;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.internal.Findings;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.services.internal.ClientOperation;
import dev.ordeal.checkers.vocabulary.Reading;
import dev.ordeal.history.internal.Notation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that a cache returns no value that is older than its staleness bound.
 *
 * <p>Suppose that a second write begins after a value was definitely stored. The value counts as
 * overwritten from the moment at which that second write is acknowledged. Once the staleness bound
 * has elapsed from that moment, no new read may return the value.
 *
 * @param most the staleness bound in nanoseconds
 */
record CacheStaleness(long most) {

  Verdict judge(Reading reading) {
    var keys = new LinkedHashMap<Object, Versions>();
    for (ClientOperation operation : ClientOperation.in(reading, "write", "read")) {
      Budget.spend(1);
      keys.computeIfAbsent(operation.key(), any -> new Versions()).add(operation);
    }
    var findings = new Findings();
    long tried = 0;
    for (var one : keys.entrySet()) {
      Versions versions = one.getValue();
      for (ClientOperation read : versions.reads()) {
        Budget.spend(1);
        check(one.getKey(), versions, read).ifPresent(bad -> findings.add(read, bad));
        tried += versions.isWrittenBefore(read.begin() - most) ? 1 : 0;
      }
    }
    if (!findings.isEmpty()) {
      return findings.verdict();
    }
    if (tried == 0) {
      return Verdict.unknown(
          Gap.Cause.NOTHING_TO_CHECK,
          "no key was read more than %s s after it was written: run the trial for longer"
              .formatted(most / 1e9));
    }
    String reason = "no read exceeds the staleness bound";
    return new Verdict(Validity.VALID, List.of(), reason, Evidence.none(), Map.of(), Map.of())
        .withStats(Map.of("keys", (long) keys.size(), "late", tried));
  }

  private Optional<Anomaly> check(Object key, Versions versions, ClientOperation read) {
    Object value = read.output();
    var missing =
        value == null ? Optional.<Anomaly>empty() : versions.sources().missing(value, read);
    return missing.or(() ->
        versions
            .replacement(value)
            .filter(newer -> newer.end() < read.begin() - most)
            .map(newer -> expired(key, versions, read, newer)));
  }

  private Anomaly expired(
      Object key, Versions versions, ClientOperation read, ClientOperation newer) {
    Object value = read.output();
    String because =
        ("key %s: %s returned %s, although it began %.3f s after %s overwrote that with %s; the"
                + " limit is %.3f s")
            .formatted(
                Notation.value(key),
                read.who(),
                value == null ? "nothing" : Notation.value(value),
                (read.begin() - newer.end()) / 1e9,
                "p" + newer.invoke().process(),
                Notation.value(newer.input()),
                most / 1e9);
    var old =
        value == null ? Stream.<ClientOperation>empty() : versions.sources().of(value).stream();
    var witness = ClientOperation.witness(Stream.concat(old, Stream.of(newer, read)));
    return new Anomaly("expired-read", because, witness);
  }
}
