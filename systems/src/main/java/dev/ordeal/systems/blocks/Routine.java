package dev.ordeal.systems.blocks;

import dev.ordeal.systems.transaction.Execution;
import dev.ordeal.systems.transaction.TxnOp;
import java.util.List;

/**
 * An algorithm that executes a transaction against an in-memory store, such as the primary or the
 * alternate routine of a recovery block.
 */
interface Routine {

  /**
   * Executes a transaction against the memory, or rejects it if the current values do not allow it.
   */
  Execution run(List<TxnOp> ops, Memory memory);
}
