/**
 * Fault injection: the faults, their targets, and the plans that schedule them.
 *
 * <p>A {@link dev.ordeal.nemesis.Fault} affects the nodes that {@link dev.ordeal.nemesis.Targets}
 * select, or the network links that a {@link dev.ordeal.nemesis.Shape} selects. A {@link
 * dev.ordeal.nemesis.Plan} defines when faults are injected and healed. The basic plan is a {@link
 * dev.ordeal.nemesis.Cycle}, which injects a {@link dev.ordeal.nemesis.Choice} of faults according
 * to a {@link dev.ordeal.nemesis.Rhythm}; most other plans combine plans. All of these are
 * immutable values that print as text and can be parsed from it.
 */
@NullMarked
package dev.ordeal.nemesis;

import org.jspecify.annotations.NullMarked;
