package dev.ordeal.harness.internal.run.configure;

import dev.ordeal.checkers.internal.facts.Inventory;
import java.util.List;
import java.util.Optional;

/** The nemesis of a plan whose parts may be lists of experiments. */
public interface NestedLists {
  /** Passes on what the trial declares about its clusters, before the run begins. */
  void declare(ExperimentOptions.Declared reaction);

  /** Returns the inventory of the lists that have run as parts of this plan, if any has. */
  Optional<List<Inventory.Item>> nestedInventory();
}
