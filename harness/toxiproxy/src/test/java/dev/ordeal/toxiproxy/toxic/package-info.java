/** Unit tests of the toxics, with manually advanced time. */
@NullMarked
package dev.ordeal.toxiproxy.toxic;

import org.jspecify.annotations.NullMarked;
