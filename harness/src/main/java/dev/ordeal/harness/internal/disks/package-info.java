/** Code shared by the simulated disks and the fault-injecting file system of real nodes. */
@NullMarked
package dev.ordeal.harness.internal.disks;

import org.jspecify.annotations.NullMarked;
