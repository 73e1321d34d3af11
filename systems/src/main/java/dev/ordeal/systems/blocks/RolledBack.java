package dev.ordeal.systems.blocks;

import dev.ordeal.systems.port.Host;

/**
 * A correct recovery block, after Randell, System structure for software fault tolerance, IEEE
 * Transactions on Software Engineering, 1975. The state is rolled back before the alternate routine
 * runs.
 */
final class RolledBack extends RecoveryBlock {

  RolledBack(Host host) {
    super(host);
  }

  @Override
  void recover(Memory memory) {
    memory.rollBack();
  }
}
