/** The containers that own a node's network, to drop its packets or to forward its connections. */
@NullMarked
package dev.ordeal.harness.internal.containers.sidecars;

import org.jspecify.annotations.NullMarked;
