/**
 * A distributed lock and the resource that it protects. {@code Locks} lists the variants: a naive
 * per-node mutex, leases on the monotonic or the wall clock, and a correct lock with fencing
 * tokens.
 *
 * <p>Each grant has a fencing token, which the holder sends with its writes.
 *
 * <ul>
 *   <li>{@code lock-local} (buggy, {@code LocalLock}) is available while the client's node and the
 *       first node are up.
 *   <li>{@code lock-lease} (buggy, {@code LeaseLock}) is available while the first node is up.
 *   <li>{@code lock-wall} (buggy) is {@code lock-lease} with leases measured by the wall clock. Its
 *       trial detects a violation when that clock jumps. With the Java agent instead of
 *       libfaketime, it did so in 10 of 10 runs.
 *   <li>{@code lock-fenced} (correct, {@code FencedLock}) is available while a majority is up.
 * </ul>
 *
 * <p>The resource of {@code lock-fenced} only compares tokens and does not know their owners, so it
 * trusts clients to use the tokens that they were granted. The trials check that the resource
 * rejects stale tokens, and also that it rejects no others: it must not reject a write as stale if
 * no newer token can have been granted.
 *
 * <h2>Requests</h2>
 *
 * <ul>
 *   <li>{@code acquire {owner}} returns {@code acquire_ok {token}}, or error 22 if the lock is
 *       held, even by the same owner.
 *   <li>{@code release {owner, token}} returns {@code release_ok}, or error 22 if the owner is not
 *       the holder. Without a token, it releases whichever grant the owner holds.
 *   <li>{@code write {owner, token, value}} returns {@code write_ok}. {@code lock-fenced} returns
 *       error 22 if the token is stale, and the other variants if the node does not believe that
 *       the owner holds the lock.
 *   <li>{@code read} returns {@code read_ok {token, value}} for the last accepted write, or 0 and
 *       null before the first.
 *   <li>{@code role} reports {@code leader} if this node believes that one of its clients holds the
 *       lock.
 * </ul>
 */
@NullMarked
package dev.ordeal.systems.lock;

import org.jspecify.annotations.NullMarked;
