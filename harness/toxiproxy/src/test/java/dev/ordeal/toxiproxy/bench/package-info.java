/** A benchmark of the embedded Toxiproxy server. It is run manually and asserts nothing. */
@NullMarked
package dev.ordeal.toxiproxy.bench;

import org.jspecify.annotations.NullMarked;
