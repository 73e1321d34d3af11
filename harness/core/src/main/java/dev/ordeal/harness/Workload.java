package dev.ordeal.harness;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Expectations;
import dev.ordeal.checkers.Lease;
import dev.ordeal.checkers.Phase;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.generator.Generator;

/**
 * Defines the operations that clients perform, and the guarantee that their history must satisfy.
 *
 * @param name the name of the workload, in kebab case
 * @param connector opens a client for a node
 * @param generator the operations to run while faults are injected
 * @param finalGenerator the operations to run after all faults are healed
 * @param checkerName the name by which {@code recheck} finds the checker for a stored run. The name
 *     {@code none} declares that the checker is not meant to reject any history
 * @param checker checks the history. A custom one must reject some changed copy of a valid history,
 *     or the run is inconclusive
 * @param expected which functions must succeed in which phases; if they do not, the run is
 *     inconclusive
 */
public record Workload(
    String name,
    Client.Connector connector,
    Generator generator,
    Generator finalGenerator,
    String checkerName,
    Checker checker,
    Expectations expected) {

  /**
   * Creates a workload with the default expectations. Every function must succeed at least once,
   * and each function of the final generator must succeed in the final phase. No operation has to
   * succeed while a fault is active.
   */
  public Workload(
      String name,
      Client.Connector connector,
      Generator generator,
      Generator finalGenerator,
      String checkerName,
      Checker checker) {
    this(name, connector, generator, finalGenerator, checkerName, checker, Expectations.standard());
  }

  /**
   * Returns a copy of this workload that also requires the function {@code f} to succeed at least
   * once in each of the given phases. Use {@code expects("read", DURING)} for a system that stays
   * available under all faults, or {@code expects("read", during("kill"))} for one that tolerates
   * crashes but not network partitions.
   */
  public Workload expects(String f, Phase... phases) {
    return expecting(expected.expects(f, phases));
  }

  /**
   * Returns a copy of this workload that does not require {@code f} to succeed. By default, a run
   * in which a function never succeeds is inconclusive.
   */
  public Workload expectsNothingOf(String f) {
    return expecting(expected.expectsNothingOf(f));
  }

  /**
   * Returns a copy of this workload which declares that its clients hold a lease, such as a lock
   * that expires. A run should then give the lease a chance to expire. If its faults only made
   * nodes unreachable, and each of them was shorter than the lease, the run is inconclusive.
   */
  public Workload expects(Lease held) {
    return expecting(expected.expects(held));
  }

  /**
   * Returns a copy of this workload in which the checker reads operations named {@code from} as if
   * they were named {@code to}. For example, use {@code renaming("get", "read")} if the clients
   * perform {@code get} and the checker expects {@code read}.
   */
  public Workload renaming(String from, String to) {
    return judgedBy(checker.renaming(from, to));
  }

  /**
   * Returns a copy of this workload whose checker ignores the given functions, as in {@code
   * ignoring("metrics")}. These functions need not succeed either. Any other operation that the
   * checker does not recognise ends the run as inconclusive.
   */
  public Workload ignoring(String... fs) {
    Expectations others = expected;
    for (String f : fs) {
      others = others.expectsNothingOf(f);
    }
    return judgedBy(checker.ignoring(fs)).expecting(others);
  }

  /** A description of a workload that {@link Trial#workload(Builder)} accepts directly. */
  public interface Builder {
    /** Returns the workload. */
    Workload workload();
  }

  private Workload judgedBy(Checker other) {
    return new Workload(name, connector, generator, finalGenerator, checkerName, other, expected);
  }

  private Workload expecting(Expectations changed) {
    return new Workload(name, connector, generator, finalGenerator, checkerName, checker, changed);
  }
}
