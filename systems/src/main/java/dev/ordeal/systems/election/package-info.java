/**
 * Two leader election algorithms: the bully algorithm, which fails under network partitions, and a
 * correct one in which a majority grants the leader a lease.
 */
@NullMarked
package dev.ordeal.systems.election;

import org.jspecify.annotations.NullMarked;
