/** Network partitions by packet filtering, for nodes that connect to each other directly. */
@NullMarked
package dev.ordeal.harness.internal.packets;

import org.jspecify.annotations.NullMarked;
