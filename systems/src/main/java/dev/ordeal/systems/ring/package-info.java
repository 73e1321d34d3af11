/**
 * A key-value store on a consistent hash ring, in four variants. Only {@code ring-atomic} is
 * linearizable.
 *
 * <p>References: Karger et al., <a href="https://doi.org/10.1145/258533.258660">Consistent Hashing
 * and Random Trees</a>, 1997 ({@code HashRing}); DeCandia et al., <a
 * href="https://doi.org/10.1145/1294261.1294281">Dynamo</a>, 2007 ({@code SloppyRing}, {@code
 * Hints}, {@code MerkleTree}, {@code Gossip}); Attiya, Bar-Noy and Dolev (ABD), <a
 * href="https://doi.org/10.1145/200836.200869">Sharing Memory Robustly in Message-Passing
 * Systems</a>, 1995 ({@code QuorumRing}, the reads of {@code AtomicRing}); Rystsov, <a
 * href="https://arxiv.org/abs/1802.07000">CASPaxos</a>, 2018 ({@code AtomicRing}).
 *
 * <h2>Variants</h2>
 *
 * <ul>
 *   <li>{@code ring-modulo} (buggy, {@code QuorumRing}) stores one replica of a key at its hash
 *       modulo the number of members. It is linearizable until the membership changes, and a join
 *       or leave moves nearly all keys.
 *   <li>{@code ring-sloppy} (buggy, {@code SloppyRing}) uses two of the first three healthy nodes
 *       as a quorum. It alone is writable while a majority of a key's replicas is down.
 *   <li>{@code ring-quorum-naive} (buggy, {@code QuorumRing}) uses two of the three replicas,
 *       without a write-back.
 *   <li>{@code ring-atomic} (correct, {@code AtomicRing}) uses a majority of the three replicas,
 *       and remains available during membership changes. It alone supports compare-and-set.
 * </ul>
 *
 * <p>The last three use a ring with virtual nodes, so a join or leave moves only the keys in ranges
 * whose replicas change. Their replicas converge through Merkle trees.
 *
 * <p>Even the buggy variants store their membership in a register that is replicated on all nodes.
 * A trial therefore detects each ring's own bug rather than a disagreement about membership. A ring
 * needs a majority of all nodes to change its members.
 *
 * <h2>Requests</h2>
 *
 * <p>A key is an integer or a string, and is compared as text, so 7 and "7" are the same key. A
 * value is any JSON value except null. A read can fail with error 11 (unavailable), and a write or
 * compare-and-set also with error 0 (indeterminate).
 *
 * <ul>
 *   <li>{@code read {key}} returns {@code read_ok {key, value}}, where the value is null if the key
 *       has none.
 *   <li>{@code write {key, value}} returns {@code write_ok {key}}.
 *   <li>{@code cas {key, from, to}} returns {@code cas_ok {key}}, error 22 if the key has a
 *       different value, or error 20 if it has none. The buggy variants return error 10.
 *   <li>{@code join {node}} and {@code leave {node}} return {@code join_ok {version}} or {@code
 *       leave_ok {version}} once the new view is chosen, or if no change is needed. They return
 *       error 11 while another change is in progress, and error 22 for an unknown node or the last
 *       member.
 *   <li>{@code members} returns {@code members_ok {node, version, members, settled}}, where {@code
 *       settled} means that no keys are being moved, as far as this node knows.
 *   <li>{@code placement} returns {@code placement_ok {node, version, members, settled,
 *       virtual-nodes, points, owned, keys}}: each member's positions on the ring and its share of
 *       the ring, and the number of keys on this node. With {@code sample: N} in the request,
 *       {@code owners} lists the first replica of each key from 0 to N - 1.
 *   <li>{@code holds} returns {@code holds_ok {node, version, settled, entries, roots}}: all
 *       entries for which this node is a replica, as {@code "version:value"} by key, and the Merkle
 *       root of each range.
 * </ul>
 */
@NullMarked
package dev.ordeal.systems.ring;

import org.jspecify.annotations.NullMarked;
