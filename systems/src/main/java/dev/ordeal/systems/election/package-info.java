/**
 * Two leader election algorithms: the bully algorithm, which fails under network partitions, and a
 * correct one in which a majority grants the leader a lease.
 *
 * <p>{@code election-greatest} (buggy, {@code Bully}) has neither terms nor durable state. It is
 * correct only if every node that fails to respond in time has really crashed. In {@code
 * election-terms} (correct, {@code LeasedTerms}), the minority side of a partition cannot have a
 * leader. That variant has no voting protocol of its own, and relies on the quorums of its CASPaxos
 * register. For an election by votes, see the package {@code raft}.
 *
 * <p>The metric {@code votes} shows how many nodes had voted for each new leader, including the
 * leader itself, such as 1 of 5 for the buggy variant and 3 of 5 for the correct one. Only a
 * majority proves that there is no second leader on the other side of a partition.
 *
 * <p>The request {@code leader} returns {@code leader_ok {node, leader, term}}: the responding
 * node, the node that it considers the leader or null, and that leader's term or null if the system
 * has no terms.
 */
@NullMarked
package dev.ordeal.systems.election;

import org.jspecify.annotations.NullMarked;
