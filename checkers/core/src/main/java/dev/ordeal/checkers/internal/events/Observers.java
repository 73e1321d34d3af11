package dev.ordeal.checkers.internal.events;

import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.stream.Stream;

/**
 * Distinguishes observations from load. An observation is a client operation that inspects the
 * system from outside and bypasses the faults, so its success says nothing about availability.
 */
public final class Observers {
  /** The prefix of the function of every observation. The observer's name follows it. */
  public static final String PREFIX = "observe:";

  private Observers() {}

  /** Returns whether a function is that of an observer. */
  public static boolean isObservation(String f) {
    return f.startsWith(PREFIX);
  }

  /** Returns whether the op at a position belongs neither to the nemesis nor to an observer. */
  public static boolean isLoad(History history, int at) {
    return history.process(at) != Op.NEMESIS && !isObservation(history.f(at));
  }

  /** Returns the names of a history's observers, in the order of their first observations. */
  static Stream<String> in(History history) {
    return history
        .invocations()
        .mapToObj(history::f)
        .distinct()
        .filter(Observers::isObservation)
        .map(f -> f.substring(PREFIX.length()));
  }
}
