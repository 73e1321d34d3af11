/**
 * Makes the proxy's end of a connection vanish at packet level. It needs Linux, but no privileges,
 * and changes only sockets of this process.
 */
@NullMarked
package dev.ordeal.toxiproxy.proxy.internal.packets;

import org.jspecify.annotations.NullMarked;
