/** The compact storage of values, and their notations. */
@NullMarked
package dev.ordeal.history.internal;

import org.jspecify.annotations.NullMarked;
