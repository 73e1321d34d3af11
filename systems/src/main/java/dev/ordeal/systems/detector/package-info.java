/**
 * Failure detectors, which must tell a crashed node from a slow one: a naive fixed timeout, an
 * adaptive timeout, the φ accrual detector, and SWIM's indirect probing.
 */
@NullMarked
package dev.ordeal.systems.detector;

import org.jspecify.annotations.NullMarked;
