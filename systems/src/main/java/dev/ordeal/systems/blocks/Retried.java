package dev.ordeal.systems.blocks;

import dev.ordeal.systems.port.Host;

/**
 * A naive recovery block: if the acceptance test rejects a result, the alternate routine runs
 * without a rollback.
 *
 * <p><b>Bug:</b> the alternate routine starts from the state that the primary routine left behind,
 * and applies some changes a second time.
 */
final class Retried extends RecoveryBlock {

  Retried(Host host) {
    super(host);
  }

  @Override
  void recover(Memory memory) {
    // The deliberate bug: nothing is rolled back.
  }
}
