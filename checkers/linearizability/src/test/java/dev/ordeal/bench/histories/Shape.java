package dev.ordeal.bench.histories;

/**
 * The parameters of a generated history that do not depend on the simulated object.
 *
 * @param seed the random seed; equal shapes produce equal histories
 * @param operations the number of operations to invoke
 * @param clients the number of operations in flight at any time
 * @param keys the number of keys of a store
 * @param infos the fraction of operations that crash; used if {@code crashed} is negative
 * @param crashed the exact number of operations that crash, or -1
 * @param violation whether to inject one violation, at about 95 % of the history
 * @param casReturnsResult whether a cas that finds another value returns ok with false instead of
 *     failing
 * @param emptyTakes whether a dequeue, pop or poll may find the container empty and return null
 * @param tickNanos the clock's resolution; values above 1 produce equal timestamps
 */
public record Shape(
    long seed,
    int operations,
    int clients,
    int keys,
    double infos,
    int crashed,
    boolean violation,
    boolean casReturnsResult,
    boolean emptyTakes,
    long tickNanos) {

  /** Rejects sizes and clock resolutions that are out of range. */
  public Shape {
    if (operations < 1 || clients < 1 || clients > Simulation.MAX_CLIENTS || keys < 1) {
      throw new IllegalArgumentException(
          "no history has "
              + operations
              + " operations of "
              + clients
              + " clients on "
              + keys
              + " keys: each is at least 1, and there are at most "
              + Simulation.MAX_CLIENTS
              + " clients");
    }
    if (tickNanos < 1) {
      throw new IllegalArgumentException("a clock cannot tick every " + tickNanos + " ns");
    }
  }

  /**
   * Returns a shape with seed 1, one key, no crashes and no violation, in which a removal may find
   * the container empty.
   */
  public static Shape of(int operations, int clients) {
    return new Shape(1, operations, clients, 1, 0, -1, false, false, true, 1);
  }

  /** Returns a copy with the given numbers of operations and clients. */
  public Shape sized(int newOperations, int newClients) {
    return new Shape(
        seed,
        newOperations,
        newClients,
        keys,
        infos,
        crashed,
        violation,
        casReturnsResult,
        emptyTakes,
        tickNanos);
  }

  /** Returns a copy with the given seed. */
  public Shape withSeed(long newSeed) {
    return new Shape(
        newSeed,
        operations,
        clients,
        keys,
        infos,
        crashed,
        violation,
        casReturnsResult,
        emptyTakes,
        tickNanos);
  }

  /** Returns a copy with the given number of keys. */
  public Shape withKeys(int newKeys) {
    return new Shape(
        seed,
        operations,
        clients,
        newKeys,
        infos,
        crashed,
        violation,
        casReturnsResult,
        emptyTakes,
        tickNanos);
  }

  /** Returns a copy in which the given fraction of operations crash. */
  public Shape withInfos(double share) {
    return new Shape(
        seed,
        operations,
        clients,
        keys,
        share,
        -1,
        violation,
        casReturnsResult,
        emptyTakes,
        tickNanos);
  }

  /** Returns a copy in which exactly the given number of operations crash. */
  public Shape withCrashed(int exactly) {
    return new Shape(
        seed,
        operations,
        clients,
        keys,
        infos,
        exactly,
        violation,
        casReturnsResult,
        emptyTakes,
        tickNanos);
  }

  /** Returns a copy with one violation near the end of the history. */
  public Shape withViolation() {
    return new Shape(
        seed,
        operations,
        clients,
        keys,
        infos,
        crashed,
        true,
        casReturnsResult,
        emptyTakes,
        tickNanos);
  }

  /** Returns a copy in which a cas that finds another value returns ok with false. */
  public Shape withCasResults() {
    return new Shape(
        seed, operations, clients, keys, infos, crashed, violation, true, emptyTakes, tickNanos);
  }

  /** Returns a copy in which no client removes from a container that may be empty. */
  public Shape withoutEmptyTakes() {
    return new Shape(
        seed,
        operations,
        clients,
        keys,
        infos,
        crashed,
        violation,
        casReturnsResult,
        false,
        tickNanos);
  }

  /** Returns a copy with the given clock resolution. */
  public Shape withTick(long nanos) {
    return new Shape(
        seed,
        operations,
        clients,
        keys,
        infos,
        crashed,
        violation,
        casReturnsResult,
        emptyTakes,
        nanos);
  }
}
