/** Tests of the FUSE protocol messages between the file system and the kernel. */
@NullMarked
package dev.ordeal.harness.cluster.disks.fuse;

import org.jspecify.annotations.NullMarked;
