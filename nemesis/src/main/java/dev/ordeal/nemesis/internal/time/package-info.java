/** Waiting and background tasks that work both in real time and in a simulation's virtual time. */
@NullMarked
package dev.ordeal.nemesis.internal.time;

import org.jspecify.annotations.NullMarked;
