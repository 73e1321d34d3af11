/** What all liveness checks share: when requests are stuck, and which clients need not succeed. */
@NullMarked
package dev.ordeal.checkers.internal.progress;

import org.jspecify.annotations.NullMarked;
