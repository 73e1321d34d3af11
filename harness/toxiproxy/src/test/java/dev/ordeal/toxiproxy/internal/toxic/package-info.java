/** Unit tests of the toxics, with manually advanced time. */
@NullMarked
package dev.ordeal.toxiproxy.internal.toxic;

import org.jspecify.annotations.NullMarked;
