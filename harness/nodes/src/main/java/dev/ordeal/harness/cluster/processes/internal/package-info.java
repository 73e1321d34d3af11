/** Starts and controls the local processes of nodes. */
@NullMarked
package dev.ordeal.harness.cluster.processes.internal;

import org.jspecify.annotations.NullMarked;
