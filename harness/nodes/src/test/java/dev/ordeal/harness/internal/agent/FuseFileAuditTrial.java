package dev.ordeal.harness.internal.agent;

import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import dev.ordeal.harness.internal.disks.Fuse;
import org.junit.jupiter.api.Tag;

/** Tests the audit of files on a FUSE disk, which has its own inodes and times. */
@Tag("ci")
class FuseFileAuditTrial extends FileAuditTrial {
  @Override
  ProcessBackend backend(JavaCommand command) {
    Fuse.required();
    return super.backend(command).withDisks();
  }
}
