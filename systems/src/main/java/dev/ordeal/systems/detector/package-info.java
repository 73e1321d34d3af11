/**
 * Failure detectors, which must tell a crashed node from a slow one: a naive fixed timeout, an
 * adaptive timeout, the φ accrual detector, and SWIM's indirect probing.
 *
 * <p>{@code detector-fixed} (buggy, {@code FixedTimeout}) is incorrect with any timeout. The other
 * three eventually suspect every dead node (completeness), and trust live nodes again (eventual
 * accuracy):
 *
 * <ul>
 *   <li>{@code detector-phi} ({@code PhiAccrual}) suspects a node whose silence is unusually long,
 *       given its last 200 heartbeats.
 *   <li>{@code detector-timer} ({@code GrowingTimeout}) lengthens its timeout with each false
 *       suspicion, up to fourfold.
 *   <li>{@code detector-ask} ({@code SwimDetector}) sends one ping per period instead of a
 *       heartbeat to every node. It alone trusts a node behind one failed link.
 * </ul>
 *
 * <p>The request {@code suspects} returns {@code suspects_ok {node, suspects}}: the responding
 * node, and the list of nodes that it suspects. No node ever has the leader role.
 */
@NullMarked
package dev.ordeal.systems.detector;

import org.jspecify.annotations.NullMarked;
