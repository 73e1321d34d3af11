/**
 * A distributed lock and the resource that it protects. {@code Locks} lists the variants: a naive
 * per-node mutex, leases on the monotonic or the wall clock, and a correct lock with fencing
 * tokens.
 */
@NullMarked
package dev.ordeal.systems.lock;

import org.jspecify.annotations.NullMarked;
