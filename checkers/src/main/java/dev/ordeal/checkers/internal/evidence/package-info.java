/**
 * Collects the evidence that supports a verdict, and finds the gaps that make a run inconclusive.
 */
@NullMarked
package dev.ordeal.checkers.internal.evidence;

import org.jspecify.annotations.NullMarked;
