/** Background watches for the triggers of plans: log lines and leader changes. */
@NullMarked
package dev.ordeal.nemesis.internal.triggers;

import org.jspecify.annotations.NullMarked;
