/** Tests of disk fault injection. They mount a file system, so they need root and FUSE. */
package dev.ordeal.harness.internal.disks;
