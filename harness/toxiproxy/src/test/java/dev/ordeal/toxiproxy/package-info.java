/**
 * Black-box tests of the embedded Toxiproxy server, through the Toxiproxy client, raw HTTP and
 * proxied connections.
 */
@NullMarked
package dev.ordeal.toxiproxy;

import org.jspecify.annotations.NullMarked;
