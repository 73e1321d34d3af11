/** Names the requests of a connection, and pairs them with their responses. */
@NullMarked
package dev.ordeal.toxiproxy.proxy.internal.requests;

import org.jspecify.annotations.NullMarked;
