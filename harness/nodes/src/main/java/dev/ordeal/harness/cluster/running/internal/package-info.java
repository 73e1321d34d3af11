/** Reaches nodes that Ordeal does not start. */
@NullMarked
package dev.ordeal.harness.cluster.running.internal;

import org.jspecify.annotations.NullMarked;
