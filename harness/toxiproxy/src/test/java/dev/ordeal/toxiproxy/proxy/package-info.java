/** Tests of address parsing, formatting and name resolution. */
@NullMarked
package dev.ordeal.toxiproxy.proxy;

import org.jspecify.annotations.NullMarked;
