package dev.ordeal.harness.cluster.disks.fuse;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An unsynced change to directory entries, such as a rename. Its steps become durable atomically.
 *
 * @param number its sequence number among all changes to the volume
 */
record NameChange(long number, List<Step> steps) {

  /** Points a name at an inode, or removes the name if the inode is null. */
  record Step(Folder folder, String name, @Nullable Inode inode) {}

  /** Returns whether a sync of the given file or directory must make this change durable. */
  boolean concerns(Inode inode) {
    return steps.stream().anyMatch(step -> step.folder() == inode || step.inode() == inode);
  }

  void makeDurable() {
    steps.forEach(step -> Folder.put(step.folder().durable(), step.name(), step.inode()));
  }
}
