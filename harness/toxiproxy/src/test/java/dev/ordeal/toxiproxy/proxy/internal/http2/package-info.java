/** Tests of the HTTP/2 frames. */
@NullMarked
package dev.ordeal.toxiproxy.proxy.internal.http2;

import org.jspecify.annotations.NullMarked;
