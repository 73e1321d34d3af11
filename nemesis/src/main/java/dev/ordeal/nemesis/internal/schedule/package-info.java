/**
 * Generators that emit nemesis operations at the times that a plan defines, and retry faults that
 * were not confirmed.
 */
@NullMarked
package dev.ordeal.nemesis.internal.schedule;

import org.jspecify.annotations.NullMarked;
