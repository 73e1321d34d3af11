package dev.ordeal.checkers.internal.recovery;

import dev.ordeal.checkers.internal.Frequencies;
import dev.ordeal.checkers.internal.recovery.Availability.Sequel;
import dev.ordeal.checkers.internal.recovery.Availability.Spell;
import dev.ordeal.checkers.internal.recovery.Availability.Tries;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Counts the client operations during the time in which one fault is certainly active. */
final class AttemptsUnderFault {
  private static final int ERRORS_MAX = 1_000;

  private final History history;
  private final AppliedFault injection;
  private final long timeout;
  private final int to;
  private final long end;
  private final Map<String, Tries> functions = new LinkedHashMap<>();
  private final List<Object> errors = new ArrayList<>();

  /**
   * Creates a counter for one fault.
   *
   * @param timeout the nanoseconds that an unsuccessful operation must have had during the fault to
   *     count as an attempt
   */
  AttemptsUnderFault(History history, AppliedFault injection, long timeout) {
    this.history = history;
    this.injection = injection;
    this.timeout = timeout;
    this.to = Math.min(injection.healing().position(), history.size());
    this.end = history.time(Math.min(to, history.size() - 1));
  }

  /** Returns the first position at which the fault was certainly active. */
  int from() {
    return injection.applied().position();
  }

  /** Returns the position before which the fault was certainly active. */
  int to() {
    return to;
  }

  /**
   * Adds the operation that is invoked at a position. An operation that failed at once counts only
   * if there was time for a success, because a short fault would otherwise see nothing but
   * failures.
   */
  void add(int invocation) {
    int completion = history.partner(invocation);
    boolean hasEnded = completion >= 0 && completion < to;
    boolean isOk = hasEnded && history.type(completion) == Op.Type.OK;
    long begun = Math.max(history.time(invocation), history.time(from()));
    boolean isResponse =
        isOk && (invocation > from() || history.time(completion) - begun > timeout);
    boolean hadTime = end - begun > timeout || (hasEnded && !injection.isHealed());
    if (isResponse || (!isOk && hadTime)) {
      functions.merge(
          history.f(invocation),
          new Tries(1, isOk ? 1 : 0),
          (a, b) -> new Tries(a.tried() + 1, a.ok() + b.ok()));
    }
    if (hasEnded && !isOk && hadTime && errors.size() < ERRORS_MAX) {
      Optional.ofNullable(history.get(completion).error()).ifPresent(errors::add);
    }
  }

  Spell window(Sequel sequel) {
    return new Spell(
        injection.kind(),
        injection.id().name(),
        Spans.of(injection),
        functions,
        Frequencies.mostOften(errors),
        sequel);
  }
}
