package dev.ordeal.nemesis.internal.triggers;

import dev.ordeal.agent.PointName;
import dev.ordeal.agent.Protocol.Failure;
import dev.ordeal.harness.cluster.internal.capabilities.JvmPoints.Point;
import dev.ordeal.nemesis.internal.triggers.PointSweeper.Due;
import dev.ordeal.nemesis.internal.triggers.PointSweeper.Faults;
import dev.ordeal.nemesis.internal.triggers.PointSweeper.Timing;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/** A point of a sweep, and the faults that it has met. Not thread-safe. */
final class SweptPoint {
  final PointName name;
  final CallPaths paths;
  Point point;
  final List<String> injected = new ArrayList<>();

  /** The calls that were let through during the current watch. */
  int skipped;

  private final Faults faults;
  private final SweepOrder order;
  private final SweepOrder.Step step;

  SweptPoint(PointName name, CallPaths paths, Point point, Faults faults, SweepOrder order) {
    this.name = name;
    this.paths = paths;
    this.point = point;
    this.faults = faults;
    this.order = order;
    this.step = order.add(name, point);
  }

  private List<Due> planned(Failure failure) {
    return faults.at(point.name(), failure, point.isAtStart());
  }

  /** Returns the next fault for a call that can fail in this way. */
  Optional<Due> next(Failure failure) {
    var done = new ArrayList<>(injected);
    List<Due> planned = planned(failure);
    for (Due due : planned) {
      if (!done.remove(due.kind())) {
        return Optional.of(due);
      }
    }
    return planned.stream()
        .filter(due -> due.timing() == Timing.ISOLATED && point.isOverwrite())
        .filter(any -> order.repeats(step, done.size() + 1))
        .findFirst();
  }

  /** Returns the rank of the next fault. */
  Optional<Integer> rank() {
    int repetition = Math.max(0, injected.size() + 1 - planned(point.failure()).size());
    return next(point.failure()).map(due -> order.rank(due, step, repetition));
  }

  /**
   * Returns whether to let a call through. Each repetition of a fault goes to a later call, and so
   * to another of the requests that share the site, or to another turn of a loop of writes.
   */
  boolean skips(Due due) {
    return (name.isShared() || point.isOverwrite())
        && skipped++ < Collections.frequency(injected, due.kind());
  }

  /** Returns each kind of fault that this point needs, with its repetitions. */
  List<PointFault> plannedFaults() {
    List<Due> planned = planned(point.failure());
    var all = new ArrayList<PointFault>();
    for (Due due : new LinkedHashSet<>(planned)) {
      int times = Collections.frequency(planned, due);
      while (due.timing() == Timing.ISOLATED && point.isOverwrite() && order.repeats(step, times)) {
        times++;
      }
      all.add(new PointFault(point, paths.linesAfter(name), due, times, order.rank(due, step, 0)));
    }
    return all;
  }
}
