package dev.ordeal.nemesis.internal.triggers;

import dev.ordeal.agent.Call;
import dev.ordeal.agent.PointName;
import dev.ordeal.agent.Protocol.Failure;
import dev.ordeal.harness.cluster.internal.capabilities.JvmPoints.Point;
import dev.ordeal.nemesis.internal.triggers.PointSweeper.Due;
import java.util.List;
import java.util.stream.Stream;

/**
 * A kind of fault that a point needs. It can be placed on any copy of the stack.
 *
 * @param otherCallers the lines whose calls belong to other points of the same site
 * @param times at how many different calls it is injected
 * @param rank see {@link SweepOrder}
 */
public record PointFault(Point point, List<String> otherCallers, Due due, int times, int rank) {
  /** Returns whether the call changes a file or an embedded database. */
  public boolean isLocal() {
    String words = PointName.parse(point.name()).call();
    return point.failure() != Failure.NETWORK
        && Stream.of(Call.values())
            .anyMatch(call -> call.changesStorage() && call.words().equals(words));
  }
}
