package dev.ordeal.checkers.actions.internal;

import java.util.Locale;

/** The guarantee that applies to the results of an observer. */
public enum Rule {
  EXACTLY_ONCE,
  AT_LEAST_ONCE,
  AT_MOST_ONCE,
  /** Each id cancels one occurrence of that id in another effect. */
  COMPENSATION,
  /** An exactly-once effect whose rows pair a generated id with a text that has the action's id. */
  IDENTITY,
  /**
   * An exactly-once effect whose rows pair an id with a state. A row counts if its state is a
   * parameter. The first parameter is the action's own state, and the others are of later steps.
   */
  STATE,
  ALWAYS,
  EVENTUALLY,
  /** The result is a pair of {@link Views}, which must eventually be equal. */
  AGREEMENT,
  /** The rows are events in their {@link EventOrder}. The parameters, if any, rank their names. */
  ORDER,
  /** The rows are {@link JobRuns}. The parameter is the job's period in milliseconds. */
  RECURRENCE,
  /**
   * A row is the id of an action whose content is stored as sent, or else that id, the stored and
   * the sent content.
   */
  CONTENT;

  /** Returns the name in a history, such as {@code exactly-once}. */
  public String key() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns whether every acknowledged action must have this effect. */
  public boolean isRequired() {
    return this == EXACTLY_ONCE || this == AT_LEAST_ONCE || this == IDENTITY || this == STATE;
  }

  /** Returns whether the guarantee concerns the whole system, rather than each action. */
  public boolean isInvariant() {
    return !isRequired() && this != AT_MOST_ONCE && this != COMPENSATION;
  }

  /** Returns whether offending items are allowed until the system has recovered. */
  public boolean isEventual() {
    return this == EVENTUALLY || this == AGREEMENT || this == CONTENT;
  }
}
