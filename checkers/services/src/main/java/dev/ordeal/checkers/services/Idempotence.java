package dev.ordeal.checkers.services;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.Findings;
import dev.ordeal.checkers.services.internal.ClientOperation;
import dev.ordeal.checkers.services.internal.Sources;
import dev.ordeal.checkers.vocabulary.Reading;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.internal.Notation;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Checks that a repeated request receives the same response as before. */
final class Idempotence {

  private Idempotence() {}

  static Verdict judge(Reading reading) {
    var requests = new Sources(ClientOperation.in(reading, "request"));
    if (requests.all().values().stream().noneMatch(Idempotence::isRepeated)) {
      return Verdict.unknown(
          Gap.Cause.NOTHING_TO_CHECK,
          "no request was ever repeated, so idempotence was not tested");
    }
    var findings = new Findings();
    requests.all().forEach((value, same) -> compare(value, same, findings));
    return findings.verdict();
  }

  /** Returns whether at least two attempts were actually sent. */
  private static boolean isRepeated(List<ClientOperation> attempts) {
    return attempts.stream()
            .filter(
                one -> one.completion() == null || one.response().cause() != FailureCause.NOT_SENT)
            .count()
        > 1;
  }

  private static void compare(Object value, List<ClientOperation> same, Findings findings) {
    var completed = same.stream().filter(operation -> operation.output() != null).toList();
    completed.stream()
        .filter(operation -> !Objects.equals(operation.output(), completed.get(0).output()))
        .findFirst()
        .ifPresent(other -> {
          ClientOperation first = completed.get(0);
          String because =
              "request %s returned %s to p%d, but %s to p%d"
                  .formatted(
                      Notation.value(value),
                      Notation.value(first.output()),
                      first.invoke().process(),
                      Notation.value(other.output()),
                      other.invoke().process());
          var witness = ClientOperation.witness(Stream.of(first, other));
          findings.add(value, new Anomaly("changed-answer", because, witness));
        });
  }
}
