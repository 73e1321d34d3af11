/** The elements that a set or a log must keep. */
@NullMarked
package dev.ordeal.checkers.services.internal;

import org.jspecify.annotations.NullMarked;
