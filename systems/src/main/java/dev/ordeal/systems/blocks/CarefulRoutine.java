package dev.ordeal.systems.blocks;

import dev.ordeal.systems.transaction.Execution;
import dev.ordeal.systems.transaction.TxnOp;
import java.util.List;

/**
 * The simple alternate routine: it works on copies of the values, and writes them to the memory
 * when the transaction is complete.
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
