/**
 * Checkers for the per-key session guarantees and for sequential consistency, on registers to which
 * no value is written twice.
 */
@NullMarked
package dev.ordeal.checkers.sessions;

import org.jspecify.annotations.NullMarked;
