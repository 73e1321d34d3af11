/** Connects a debugger to the JVM of a node. */
@NullMarked
package dev.ordeal.harness.internal.debug;

import org.jspecify.annotations.NullMarked;
