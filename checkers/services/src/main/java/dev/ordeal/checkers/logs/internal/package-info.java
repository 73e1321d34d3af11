/** The operations on logs, shared by the checker and the workload's generators. Not public API. */
@NullMarked
package dev.ordeal.checkers.logs.internal;

import org.jspecify.annotations.NullMarked;
