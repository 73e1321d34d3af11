/**
 * The fault timeline of a run: the only code that interprets the values of nemesis ops. Ordeal's
 * other modules may use it. It is not part of the public API.
 */
@NullMarked
package dev.ordeal.checkers.timeline.internal.shared;

import org.jspecify.annotations.NullMarked;
