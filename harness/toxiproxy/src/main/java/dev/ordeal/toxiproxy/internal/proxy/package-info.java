/**
 * The TCP proxies of the Toxiproxy server: their listening sockets, their attempts to connect to
 * upstream servers, and the forwarding of each connection in both directions.
 */
@NullMarked
package dev.ordeal.toxiproxy.internal.proxy;

import org.jspecify.annotations.NullMarked;
