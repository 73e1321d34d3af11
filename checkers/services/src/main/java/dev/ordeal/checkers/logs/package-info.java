/** The checker for logs with offsets, such as the topics of a broker or the watches of a store. */
@NullMarked
package dev.ordeal.checkers.logs;

import org.jspecify.annotations.NullMarked;
