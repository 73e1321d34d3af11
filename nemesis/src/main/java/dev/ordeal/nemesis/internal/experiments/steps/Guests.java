package dev.ordeal.nemesis.internal.experiments.steps;

import dev.ordeal.harness.generator.Context;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Sharing;
import dev.ordeal.nemesis.internal.experiments.catalogue.Procedure;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The experiments that share the fault of a running one, their host. Each has its request held
 * while the host's is, so that one restart serves them all.
 */
interface Guests {
  /** The guests of an experiment that runs alone. */
  Guests NONE = (point, node, context) -> List.of();

  /** The pause between two looks at the held requests. */
  Instruction POLL = new Instruction.Wait(Duration.ofMillis(25), 0);

  /**
   * Returns the instructions that run at a point of the host. To wait, they end with that point.
   *
   * @param node the sender of the host's latest request, if one was caught
   */
  List<Instruction> at(Sharing point, Optional<String> node, Context context);

  /** Returns the node that the fault must target for the sake of the guests. */
  default Optional<String> node() {
    return Optional.empty();
  }

  /** Takes note of an event of the clients. */
  default void record(Op event) {}

  /** Returns those whose requests were held when the fault began. */
  default List<Procedure> struck() {
    return List.of();
  }
}
