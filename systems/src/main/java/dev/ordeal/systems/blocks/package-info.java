/**
 * Two techniques that are both called recovery blocks. In the first, state is stored in blocks and
 * restored from them after a crash. In the second (Randell's), a result must pass an acceptance
 * test, or else it is rolled back and computed by an alternate routine.
 */
@NullMarked
package dev.ordeal.systems.blocks;

import org.jspecify.annotations.NullMarked;
