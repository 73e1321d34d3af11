package dev.ordeal.checkers;

import java.util.Locale;

/**
 * A period of a run, such as before, during or after faults. A workload uses phases to specify when
 * a function must succeed. An operation belongs to the phases in which it is invoked.
 *
 * @param part the part of the run
 * @param kind for {@link Part#DURING}, the nemesis function that injects the fault; empty for any
 *     fault
 */
public record Phase(Part part, String kind) {

  /**
   * The periods of a run relative to its faults, such as before, during and after them. They
   * overlap, so an operation can belong to several.
   */
  public enum Part {
    /** The whole run. */
    ANYTIME,
    /** Before the first fault was injected. */
    BEFORE,
    /**
     * While a confirmed fault was active. The operation must also complete before the fault is
     * healed.
     */
    DURING,
    /** After a fault was healed, while no other fault was active. */
    AFTER,
    /**
     * The final phase of a run, in which all faults have been healed and clients perform the
     * workload's final operations.
     */
    END;

    /**
     * In older stored runs, the end of the message that reports that no client invoked a function
     * in a phase in which it had to succeed. Current runs record this as the cause {@link
     * Gap.Cause#NOT_INVOKED} instead.
     */
    public static final String UNTRIED = ": nobody tried.";
  }

  /** The whole run. */
  public static final Phase ANYTIME = new Phase(Part.ANYTIME, "");

  /** The time before the first fault. */
  public static final Phase BEFORE = new Phase(Part.BEFORE, "");

  /** The time in which any fault is active. */
  public static final Phase DURING = new Phase(Part.DURING, "");

  /** The fault-free time after a fault. */
  public static final Phase AFTER = new Phase(Part.AFTER, "");

  /** The final phase, after all faults were healed. */
  public static final Phase END = new Phase(Part.END, "");

  /**
   * Creates a phase.
   *
   * @throws IllegalArgumentException if a kind is given and the part is not {@link Part#DURING}
   */
  public Phase {
    if (part != Part.DURING && !kind.isEmpty()) {
      throw new IllegalArgumentException(
          "part must be DURING if a kind of fault is given, but was " + part);
    }
  }

  /** Returns the phase in which a fault of the given kind, such as {@code kill}, is active. */
  public static Phase during(String kind) {
    return new Phase(Part.DURING, kind);
  }

  /**
   * Returns the name of this phase as {@link #of} parses it, such as {@code anytime}, {@code
   * during} or {@code during kill}.
   */
  public String word() {
    var word = part.name().toLowerCase(Locale.ROOT);
    return kind.isEmpty() ? word : word + " " + kind;
  }

  /**
   * Returns the phase with the given {@linkplain #word name}.
   *
   * @throws IllegalArgumentException if there is no such phase
   */
  public static Phase of(String word) {
    int space = word.indexOf(' ');
    var name = space < 0 ? word : word.substring(0, space);
    for (Part part : Part.values()) {
      if (part.name().toLowerCase(Locale.ROOT).equals(name)) {
        return new Phase(part, space < 0 ? "" : word.substring(space + 1));
      }
    }
    throw new IllegalArgumentException(
        "phase must be anytime, before, during, after or end, but was " + word);
  }
}
