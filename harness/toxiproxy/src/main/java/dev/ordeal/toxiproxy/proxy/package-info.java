/** The address of a proxy, and a change to it. */
@NullMarked
package dev.ordeal.toxiproxy.proxy;

import org.jspecify.annotations.NullMarked;
