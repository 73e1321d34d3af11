/** The ids of nemesis ops. The history itself uses them, so nothing here depends on it. */
@NullMarked
package dev.ordeal.history.ids.internal.shared;

import org.jspecify.annotations.NullMarked;
