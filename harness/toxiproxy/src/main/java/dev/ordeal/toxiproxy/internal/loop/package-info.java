/** The single-threaded event loop that moves all proxied bytes, with its timers and tasks. */
@NullMarked
package dev.ordeal.toxiproxy.internal.loop;

import org.jspecify.annotations.NullMarked;
