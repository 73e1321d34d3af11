/** Adapts the node programs to the backends and clients of the harness. */
@NullMarked
package dev.ordeal.systems.reference.internal;

import org.jspecify.annotations.NullMarked;
