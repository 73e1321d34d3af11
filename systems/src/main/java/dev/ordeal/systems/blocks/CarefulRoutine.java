package dev.ordeal.systems.blocks;

import dev.ordeal.systems.transaction.Execution;
import dev.ordeal.systems.transaction.TxnOp;
import java.util.List;

/**
 * The alternate routine of a recovery block: the simple implementation that executes a transaction
 * if the result of the fast one is rejected. It works on copies of the values, and writes them to
 * the store's memory when the transaction is complete.
 */
final class CarefulRoutine implements Routine {

  @Override
  public Execution run(List<TxnOp> ops, Memory memory) {
    Execution execution = Execution.of(ops, memory::get);
    if (execution instanceof Execution.Done done) {
      done.writes().forEach(memory::put);
    }
    return execution;
  }
}
