package dev.ordeal.harness.generator;

import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * The state of a run that is visible to a generator.
 *
 * @param time nanoseconds since the trial began
 * @param processes all live processes, including the nemesis as -1 if there is one
 * @param free the processes that can start an operation now
 * @param seed the seed of the trial, mixed with this generator's position among the generators that
 *     enclose it
 * @param disturbed when the nemesis last started or completed an operation, in nanoseconds since
 *     the trial began; 0 if it never did. An operation that only logs a plan's progress is ignored.
 * @param finalPhase present while the final generator of a trial runs
 * @param load the factors by which the trial changes the load of its workload
 */
public record Context(
    long time,
    ProcessSet processes,
    ProcessSet free,
    long seed,
    long disturbed,
    Optional<FinalPhase> finalPhase,
    Load load) {

  /** Creates a context in which the nemesis has not acted yet. */
  public Context(long time, ProcessSet processes, ProcessSet free, long seed) {
    this(time, processes, free, seed, 0, Optional.empty(), Load.UNCHANGED);
  }

  /**
   * Returns a random number generator that depends only on the seed and {@code counter}.
   *
   * <p>A generator should store the counter and increment it with each operation that it emits.
   * Repeated calls to {@link Generator#next} then produce the same values, regardless of other
   * events.
   */
  public RandomGenerator random(long counter) {
    return new SplittableRandom(draw(counter));
  }

  /**
   * Returns a context for a nested generator, whose random numbers are independent of this one's.
   */
  public Context salted(long salt) {
    return new Context(time, processes, free, Draws.draw(seed, ~salt), disturbed, finalPhase, load);
  }

  long draw(long counter) {
    return Draws.draw(seed, counter);
  }

  Context with(ProcessSet subset, ProcessSet freeSubset) {
    return new Context(time, subset, freeSubset, seed, disturbed, finalPhase, load);
  }

  Context with(Load newLoad) {
    return new Context(time, processes, free, seed, disturbed, finalPhase, newLoad);
  }
}
