package dev.ordeal.checkers.internal.events;

import dev.ordeal.checkers.internal.events.RunEvent.CheckBegun;
import dev.ordeal.checkers.internal.events.RunEvent.HealAll;
import dev.ordeal.checkers.internal.events.RunEvent.NodeReport;
import dev.ordeal.checkers.internal.events.RunEvent.Release;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.fields.PlainFields;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The settings of a trial's final phase, recorded as the input of the final {@code heal}. Checkers
 * see only the history, and use this record to find out which node served a read and how long the
 * system had to recover.
 *
 * @param nodes the nodes that clients use: process p uses the one at p modulo their number. Empty
 *     if there are fewer clients than nodes, because clients then move between nodes
 * @param recovery the duration of the final phase, unless it ends early or is extended
 * @param cap the duration to which it may be extended; equal to {@code recovery} if the user set
 *     that for a timed plan
 * @param longestTimeout how long the system may wait in a timeout, without any progress
 * @param standbys the nodes that may reject every request, if the user declared them
 * @param known the symptoms that the system has even without faults. A certain violation with one
 *     of them fails no check.
 */
public record FinalHeal(
    List<String> nodes,
    Duration recovery,
    Duration cap,
    Duration longestTimeout,
    Optional<List<String>> standbys,
    List<String> known) {
  /** Copies the list. */
  public FinalHeal {
    nodes = List.copyOf(nodes);
  }

  /** Creates the settings of a final phase that is never extended. */
  public FinalHeal(List<String> nodes, Duration recovery) {
    this(nodes, recovery, recovery, Thresholds.LONGEST_TIMEOUT, Optional.empty(), List.of());
  }

  /**
   * Returns the position of the final heal's completion: the last op of the nemesis, if it is a
   * heal or began a tentative final phase.
   */
  public static OptionalInt position(History history) {
    for (int at = history.size() - 1, first = history.nextOfNemesis(0); at >= first; at--) {
      // A trigger that fires just before the heal is recorded after it.
      if (history.process(at) == Op.NEMESIS
          && !EventCodec.mayHold(history.f(at), NodeReport.class)
          && !EventCodec.mayHold(history.f(at), RunEvent.Control.class)
          && !EventCodec.mayHold(history.f(at), Release.class)
          && !EventCodec.mayHold(history.f(at), RunEvent.Hit.class)) {
        boolean heals =
            history.type(at) == Op.Type.INFO
                && (EventCodec.mayHold(history.f(at), HealAll.class) || isTentative(history, at));
        return heals ? OptionalInt.of(at) : OptionalInt.empty();
      }
    }
    return OptionalInt.empty();
  }

  /** Returns whether the completion at a position begins a tentative final phase. */
  public static boolean isTentative(History history, int at) {
    return at >= 0
        && at < history.size()
        && EventCodec.mayHold(history.f(at), CheckBegun.class)
        && of(history.get(history.partner(at))).isPresent();
  }

  /**
   * Returns the reports on the nodes: that of the final heal, and any later one. A heal that was
   * repeated after a {@link Release} adds only its crashes.
   */
  public static List<Events.Recorded<NodeReport>> reports(History history) {
    int last = position(history).orElse(history.size());
    var reports = new ArrayList<Events.Recorded<NodeReport>>();
    Events.all(history, RunEvent.AllHealed.class)
        .filter(one ->
            one.op().index() < last && Events.next(history, one.op().index(), Release.class) < last)
        .forEach(
            one -> reports.add(new Events.Recorded<>(crashesIn(one.event().nodes()), one.op())));
    Events.positions(history, last)
        .mapToObj(history::get)
        .filter(op -> op.type().completes())
        .forEach(
            op -> reports.add(new Events.Recorded<>(EventCodec.allHealed(op.value()).nodes(), op)));
    return reports;
  }

  private static NodeReport crashesIn(NodeReport report) {
    return new NodeReport(List.of(), report.crashes(), List.of(), List.of(), Optional.empty());
  }

  /** Returns what the final heal recorded; empty for imported histories and older runs. */
  public static Optional<FinalHeal> in(History history) {
    int heal = position(history).orElse(-1);
    return heal < 0 ? Optional.empty() : of(history.get(history.partner(heal)));
  }

  /** Returns the settings in an op that begins a final phase, or a tentative one. */
  public static Optional<FinalHeal> of(Op op) {
    return op.isNemesis()
        ? EventReader.finalHeal(PlainFields.lenient(op.value()))
        : Optional.empty();
  }

  /**
   * Returns how long the state must stay complete before the final phase ends early: a fifth of the
   * recovery time, and at most 2 s.
   */
  public Duration stability() {
    Duration share = recovery.dividedBy(Thresholds.STABILITY_DIVISOR);
    return share.compareTo(Thresholds.LONGEST_STABILITY) < 0 ? share : Thresholds.LONGEST_STABILITY;
  }
}
