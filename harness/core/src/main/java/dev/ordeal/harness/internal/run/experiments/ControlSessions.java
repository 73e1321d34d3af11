package dev.ordeal.harness.internal.run.experiments;

import dev.ordeal.checkers.actions.ForeignRows;
import dev.ordeal.checkers.actions.internal.RowKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Learns which rows an application writes without faults, such as late seed data or those of a rare
 * job. Thread-safe.
 */
final class ControlSessions {
  private final Duration margin;
  private final Function<Duration, ForeignRows> control;
  private final List<ForeignRows> results = new ArrayList<>();
  private final Set<String> background = new ConcurrentSkipListSet<>();
  private Duration length = Duration.ZERO;

  /**
   * Begins without any knowledge.
   *
   * @param margin by how much a control outlasts the time at which rows appeared
   * @param control runs the load on a fresh stack, without faults, for some time
   */
  ControlSessions(Duration margin, Function<Duration, ForeignRows> control) {
    this.margin = margin;
    this.control = control;
  }

  /** Returns the names of the kinds of rows that later sessions ignore. */
  List<String> background() {
    return List.copyOf(background);
  }

  /** Returns whether a session has unexplained rows, all of which also appear without faults. */
  synchronized boolean explain(ForeignRows session) {
    if (session.latest().plus(margin.dividedBy(2)).compareTo(length) > 0) {
      results.clear();
      length = session.latest().plus(margin);
    }
    for (RowKind kind : session.unexplained()) {
      if (kind.isAmong(background)) {
        continue;
      }
      var first = written(0, kind, session);
      if (first.contains(kind)) {
        background.add(kind.name());
      } else if (!first.isEmpty() && differ(first, written(1, kind, session))) {
        background.add(kind.general().name());
      }
    }
    return !session.unexplained().isEmpty()
        && session.unexplained().stream().allMatch(kind -> kind.isAmong(background));
  }

  /** If each control has a text that the other lacks, the application writes random texts. */
  private static boolean differ(Set<RowKind> first, Set<RowKind> second) {
    return !first.containsAll(second) && !second.containsAll(first);
  }

  /** Returns the kinds of the same observer and type in a control, which runs on first use. */
  private Set<RowKind> written(int number, RowKind like, ForeignRows session) {
    if (results.size() == number) {
      results.add(control.apply(length));
    }
    return results.get(number).beyondSeedOf(session).stream()
        .filter(kind -> kind.general().equals(like.general()))
        .collect(Collectors.toSet());
  }
}
