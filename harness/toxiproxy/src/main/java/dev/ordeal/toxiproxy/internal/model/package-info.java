/** The values that the proxy server keeps for Ordeal's own faults. */
@NullMarked
package dev.ordeal.toxiproxy.internal.model;

import org.jspecify.annotations.NullMarked;
