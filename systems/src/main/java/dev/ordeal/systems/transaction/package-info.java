/** Multi-key transactions: their request format and their execution. */
@NullMarked
package dev.ordeal.systems.transaction;

import org.jspecify.annotations.NullMarked;
