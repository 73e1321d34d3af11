package dev.ordeal.harness.internal.phases;

import dev.ordeal.checkers.Lease;
import dev.ordeal.history.Op;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Follows which client holds a workload's lease.
 *
 * @param lease the lease, if the workload declares one
 * @param process the process that has last obtained it, until that begins to return it
 */
public record LeaseHolder(Optional<Lease> lease, OptionalInt process) {
  /** Returns the state before the first operation. */
  public static LeaseHolder of(Optional<Lease> lease) {
    return new LeaseHolder(lease, OptionalInt.empty());
  }

  /** Returns the state after an event. */
  public LeaseHolder after(Op event) {
    if (lease.isEmpty() || event.isNemesis()) {
      return this;
    } else if (event.f().equals(lease.get().gained()) && event.type() == Op.Type.OK) {
      return new LeaseHolder(lease, OptionalInt.of(event.process()));
    }
    boolean returns =
        event.f().equals(lease.get().returned()) && process.equals(OptionalInt.of(event.process()));
    return returns ? of(lease) : this;
  }
}
