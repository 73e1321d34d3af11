package dev.ordeal.harness.internal.run.experiments;

import dev.ordeal.checkers.actions.ForeignRows;
import dev.ordeal.checkers.actions.internal.RowKind;
import dev.ordeal.checkers.internal.events.BackgroundRows;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Learns which rows an application writes without faults, such as late seed data or those of a rare
 * job. Thread-safe.
 */
final class BackgroundSurvey {
  private final Duration margin;

  private final List<ForeignRows> results = new ArrayList<>();
  private final Map<String, BackgroundRows> background = new ConcurrentHashMap<>();
  private Duration length = Duration.ZERO;

  /**
   * Begins without any knowledge.
   *
   * @param margin by how much a control outlasts the time at which rows appeared
   */
  BackgroundSurvey(Duration margin) {
    this.margin = margin;
  }

  /** Returns the rows that later sessions ignore, by the name of their kind. */
  Map<String, BackgroundRows> background() {
    return Map.copyOf(background);
  }

  /**
   * Returns those of a session's unexplained kinds that the controls account for.
   *
   * @param control runs the load on a fresh stack, without faults, for some time
   */
  synchronized Set<RowKind> explain(ForeignRows session, Function<Duration, ForeignRows> control) {
    if (session.latest().plus(margin.dividedBy(2)).compareTo(length) > 0) {
      results.clear();
      length = session.latest().plus(margin);
    }
    var rest = new HashMap<>(session.unexplained());
    for (RowKind type : rest.keySet().stream().map(RowKind::general).distinct().toList()) {
      learn(type, session, control);
      rest.keySet().removeIf(kind -> kind.isUnlimitedIn(background));
      BackgroundRows known = background.get(type.name());
      if (known != null
          && (known.areAmbiguous()
              || known.explain(type.countIn(session.last()), type.countIn(rest)))) {
        rest.keySet().removeIf(kind -> kind.general().equals(type));
      }
    }
    return session.unexplained().keySet().stream()
        .filter(kind -> !rest.containsKey(kind))
        .collect(Collectors.toSet());
  }

  /** A fixed text identifies its rows. Numbers, empty ids and random texts can only be counted. */
  private void learn(RowKind type, ForeignRows session, Function<Duration, ForeignRows> control) {
    ForeignRows first = result(0, control);
    var written = first.beyond(session.seed(), type);
    long batch = type.countIn(written);
    if (batch > 0 && type.type() == RowKind.Type.TEXT) {
      var texts =
          session.unexplained().keySet().stream()
              .filter(kind -> kind.general().equals(type))
              .toList();
      batch = written.keySet().containsAll(texts) ? 0 : randomRows(first, result(1, control), type);
      texts.stream()
          .filter(written::containsKey)
          .forEach(text -> background.put(text.name(), BackgroundRows.ANY));
    }
    if (batch > 0) {
      background.put(
          type.name(),
          first.recurring().contains(type)
              ? BackgroundRows.ANY
              : new BackgroundRows(type.countIn(first.last()), batch));
    }
  }

  /** Returns how many rows each of two controls has with texts that the other lacks. */
  private static long randomRows(ForeignRows first, ForeignRows second, RowKind type) {
    return Math.min(ownRows(first, second, type), ownRows(second, first, type));
  }

  private static long ownRows(ForeignRows one, ForeignRows other, RowKind type) {
    var own = new HashMap<>(one.last());
    own.keySet().removeAll(other.last().keySet());
    return type.countIn(own);
  }

  /** Returns the rows of a control, which runs on first use. */
  private ForeignRows result(int number, Function<Duration, ForeignRows> control) {
    if (results.size() == number) {
      results.add(control.apply(length));
    }
    return results.get(number);
  }

  /** Returns whether a session has more rows than a control, which may be repetitions or damage. */
  boolean isAmbiguous(ForeignRows session) {
    return session.unexplained().keySet().stream()
        .filter(kind -> !kind.isUnlimitedIn(background))
        .map(RowKind::general)
        .anyMatch(
            type -> {
              BackgroundRows known = background.getOrDefault(type.name(), BackgroundRows.ANY);
              return known.areAmbiguous() && type.countIn(session.last()) > known.total();
            });
  }
}
