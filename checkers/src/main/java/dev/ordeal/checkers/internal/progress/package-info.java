/**
 * Exceptions to the liveness check: finds clients that need not succeed after all faults are
 * healed, such as the clients of a standby node.
 */
@NullMarked
package dev.ordeal.checkers.internal.progress;

import org.jspecify.annotations.NullMarked;
