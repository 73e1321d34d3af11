package dev.ordeal.checkers.transactions.internal;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.Notation;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The node crashes in a history: the injected faults by which a node lost the contents of its
 * memory or its disk.
 */
public final class Crashes {
  /** The crashes, in the order in which they were injected. */
  private final List<AppliedFault> faults;

  /** Selects the crashes from the fault timeline of a history. */
  public Crashes(History history) {
    faults =
        FaultTimeline.inferred(history).faults().stream()
            .filter(AppliedFault::isCrash)
            .sorted(Comparator.comparingInt(fault -> fault.applied().position()))
            .toList();
  }

  /** Returns the completions of the crashes, in the order of the history. */
  public List<Op> all() {
    return faults.stream().map(AppliedFault::injection).toList();
  }

  /**
   * Returns the crash between two positions that most likely lost data: the first that affected a
   * disk, or else the first of all.
   */
  public Optional<Op> between(int from, int to) {
    List<AppliedFault> some =
        faults.stream()
            .filter(one -> one.applied().position() > from && one.began().position() < to)
            .toList();
    return some.stream()
        .filter(AppliedFault::losesDiskData)
        .findFirst()
        .or(() -> some.stream().findFirst())
        .map(AppliedFault::injection);
  }

  /** Returns a phrase such as {@code the power-loss at 2.500s}. */
  public static String describe(Op crash) {
    return "the " + crash.f() + " at " + Notation.moment(crash.time());
  }

  /** Returns a copy of an anomaly whose witness shows this crash instead of other faults. */
  public static Anomaly showing(Op crash, Anomaly anomaly) {
    List<Op> witness =
        Stream.concat(anomaly.witness().stream().filter(op -> !op.isNemesis()), Stream.of(crash))
            .sorted(Comparator.comparingInt(Op::index))
            .toList();
    return new Anomaly(
        anomaly.name(), anomaly.because(), witness, anomaly.argument(), anomaly.breaks());
  }
}
