/** Tests of the FUSE protocol messages between the file system and the kernel. */
@NullMarked
package dev.ordeal.harness.internal.disks.fuse;

import org.jspecify.annotations.NullMarked;
