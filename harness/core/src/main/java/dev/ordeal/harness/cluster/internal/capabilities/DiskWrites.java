package dev.ordeal.harness.cluster.internal.capabilities;

import dev.ordeal.harness.cluster.Node;

/** Shows whether real nodes keep their data on their fault-injecting disks. */
public interface DiskWrites {

  /**
   * Returns whether a node has written file data to its disk after it had become ready. What it
   * writes while it starts, such as a lock file, does not show where it keeps the clients' data.
   */
  boolean hasWritten(Node node);
}
