/**
 * Runs a node program in a real JVM. One event loop owns the sockets, the timers and the program,
 * and a second thread writes the storage.
 */
@NullMarked
package dev.ordeal.systems.runtime;

import org.jspecify.annotations.NullMarked;
