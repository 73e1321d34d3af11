package dev.ordeal.harness;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.history.Op;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Injects and heals faults. A nemesis executes the operations that a {@link FaultPlan} schedules,
 * and returns a description of what it did. It should keep only the state that it needs for
 * healing.
 */
public interface Nemesis {

  /**
   * Returns the names of the functions that this nemesis executes, such as {@code partition} and
   * {@code heal-partition}.
   */
  Set<String> fs();

  /**
   * Checks, before the trial starts, that the cluster supports the faults of this nemesis. The
   * default accepts every cluster.
   *
   * @throws dev.ordeal.harness.cluster.SetupFailure if it does not; the message names the fault and
   *     the backend
   */
  default void requireSupport(Cluster cluster) {}

  /**
   * Provides the channel on which this nemesis can report events that it observes. Called once,
   * before the first operation. The default does nothing.
   */
  default void connect(Signals signals) {}

  /**
   * Executes a nemesis operation.
   *
   * @return a description of what was done, as plain data; it becomes the value of the {@code info}
   *     completion in the history. To confirm that an injection took effect, return a map whose key
   *     {@code bit} has the value true.
   */
  @Nullable Object invoke(Op op, Cluster cluster) throws Exception;

  /** Heals every fault of this nemesis that is still active. Idempotent. */
  void heal(Cluster cluster) throws Exception;

  /**
   * Heals every active fault at the end of a trial, and returns any information about the faults
   * that became available only now. The default calls {@link #heal} and returns null.
   *
   * @return plain (JSON-like) data, or null. To report faults whose effect was confirmed only now,
   *     return a map with the key {@code healed}. Its value is a list with one map per fault, which
   *     has the keys {@code f}, {@code id}, {@code bit} (whether the fault took effect) and {@code
   *     probe}.
   */
  default @Nullable Object healAndTell(Cluster cluster) throws Exception {
    heal(cluster);
    return null;
  }
}
