/**
 * The final phase that the ready-made workloads share. After all faults are healed, it polls the
 * nodes until their responses contain all expected data and have stopped changing, or until the
 * recovery time is over. Not part of the public API.
 */
@NullMarked
package dev.ordeal.workloads.internal;

import org.jspecify.annotations.NullMarked;
