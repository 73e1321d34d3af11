/**
 * Two techniques that are both called recovery blocks. In the first, state is stored in blocks and
 * restored from them after a crash. In the second (Randell's), a result must pass an acceptance
 * test, or else it is rolled back and computed by an alternate routine.
 *
 * <ul>
 *   <li>{@code blocks-apart} (buggy, {@code BlocksApart}) saves each block in place whenever it
 *       changes.
 *   <li>{@code blocks-together} (correct, {@code BlocksTogether}) uses <a
 *       href="https://doi.org/10.1145/320521.320540">Lorie's shadow paging</a>. It repairs a
 *       corrupt block from its second copy. If both copies are corrupt, all requests fail.
 *   <li>{@code blocks-retried} (buggy, {@code Retried}) runs the alternate routine without a
 *       rollback, so it credits an account twice even without an injected fault.
 *   <li>{@code blocks-rolled-back} (correct, {@code RolledBack}) rolls back first.
 * </ul>
 *
 * <p>The only request is {@code txn}, as described in the package {@code transaction}. Any node
 * accepts it, and forwards it to the first node. The phase {@code blocks-save} is the time to save
 * the blocks, and the metric {@code alternates} counts how many of 100 transactions needed the
 * alternate routine.
 */
@NullMarked
package dev.ordeal.systems.blocks;

import org.jspecify.annotations.NullMarked;
