package dev.ordeal.checkers;

import java.util.Optional;

/**
 * A gap in the {@link Evidence} with a typed cause. Hints and decisions use the cause; the text is
 * only for readers.
 *
 * @param cause why the evidence is missing
 * @param function the client function that it concerns; empty if there is none
 * @param part the part of the trial that it concerns
 * @param text one sentence, as in {@link Evidence#gaps}
 */
public record Gap(Cause cause, String function, Phase.Part part, String text) {

  /** Why evidence is missing. */
  public enum Cause {
    /** No client invoked a function in a phase in which it must succeed. */
    NOT_INVOKED,
    /** Clients invoked a function in such a phase, but it never succeeded. */
    NO_SUCCESS,
    /** No operation succeeded, or none was invoked, after a fault. */
    NOTHING_AFTER_FAULT,
    /** A fault was never applied, because no node matched its targets. */
    NO_TARGET,
    /** A fault was never applied, because its injection failed or the plan waited for a heal. */
    FAILED_STEP,
    /** A main function of the workload hardly ever succeeded between faults. */
    HARDLY_EXERCISED,
    /** The run was killed or failed with an error before its end. */
    INTERRUPTED,
    /** Clients never reached a node. */
    NODE_NOT_REACHED,
    /** A node had not recovered when clients stopped sending requests to it. */
    NODE_NOT_RECOVERED,
    /** A fault never took effect, and another one was active during most of its injections. */
    OVERLAPPING_FAULT,
    /** Any other cause, which the text describes. */
    OTHER
  }

  /** Creates a gap that concerns no particular function or phase. */
  public Gap(Cause cause, String text) {
    this(cause, "", Phase.Part.ANYTIME, text);
  }

  /** Returns the gap that a sentence describes in a run that was stored without typed causes. */
  public static Optional<Gap> ofStored(String text) {
    return StoredGaps.parse(text);
  }
}
