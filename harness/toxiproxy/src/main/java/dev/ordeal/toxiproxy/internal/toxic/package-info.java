/**
 * The toxics (the faults that a proxy applies to its data, such as latency), the registry of their
 * types, and the chain that applies them to each direction of a connection.
 */
@NullMarked
package dev.ordeal.toxiproxy.internal.toxic;

import org.jspecify.annotations.NullMarked;
