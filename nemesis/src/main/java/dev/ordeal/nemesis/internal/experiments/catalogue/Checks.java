package dev.ordeal.nemesis.internal.experiments.catalogue;

/**
 * What the checks between the experiments of a run can show, and what a fresh stack costs.
 *
 * @param areComplete whether a check sees all that a final phase would
 * @param awaitEffects whether it waits for the background work of an application
 * @param isSimulated whether a fresh stack is cheap, and gives a rerun the same history
 */
public record Checks(boolean areComplete, boolean awaitEffects, boolean isSimulated) {
  /** Those of a list that does not know its workload. */
  public static final Checks UNKNOWN = new Checks(false, false, false);
}
