/** The HTTP API of the Toxiproxy server: request parsing, routing, JSON and responses. */
@NullMarked
package dev.ordeal.toxiproxy.internal.http;

import org.jspecify.annotations.NullMarked;
