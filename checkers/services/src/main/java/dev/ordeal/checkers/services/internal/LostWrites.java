package dev.ordeal.checkers.services.internal;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.services.ServiceCheckers;
import dev.ordeal.checkers.vocabulary.Reading;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.List;
import java.util.Optional;

/**
 * All writes that the checker of a set or log finds lost. Its verdict has only a few of them.
 *
 * @param acknowledged the invocations of all acknowledged writes
 * @param lost those among them that are lost
 */
public record LostWrites(List<Op> acknowledged, List<Op> lost) {

  /** Returns the lost writes of a history, if one of its anomalies is such a loss. */
  public static Optional<LostWrites> in(History history, Checker checker, List<Anomaly> anomalies) {
    return ServiceCheckers.GROWING.stream()
        .filter(kept -> anomalies.stream().anyMatch(one -> one.name().equals(kept.lost())))
        .filter(kept -> checker.vocabulary().functions().contains(kept.add()))
        .map(kept -> of(kept, checker.vocabulary().read(history)))
        .filter(writes -> !writes.lost.isEmpty())
        .findFirst();
  }

  private static LostWrites of(KeptElements kept, Reading reading) {
    var acknowledged =
        ClientOperation.in(reading, kept.add()).stream().filter(ClientOperation::isOk).toList();
    return new LostWrites(invocations(acknowledged), invocations(kept.lost(reading)));
  }

  private static List<Op> invocations(List<ClientOperation> operations) {
    return operations.stream().map(ClientOperation::invoke).toList();
  }
}
