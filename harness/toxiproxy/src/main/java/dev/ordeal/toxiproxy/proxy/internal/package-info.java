/** The buffer that the protocols share. */
@NullMarked
package dev.ordeal.toxiproxy.proxy.internal;

import org.jspecify.annotations.NullMarked;
