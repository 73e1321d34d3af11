/** How a vocabulary finds, reads and rejects operations. */
@NullMarked
package dev.ordeal.checkers.vocabulary.internal;

import org.jspecify.annotations.NullMarked;
