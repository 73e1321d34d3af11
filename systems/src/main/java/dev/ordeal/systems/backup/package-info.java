/**
 * Primary-backup replication of a key-value store. {@code backup-later} (buggy) replicates after it
 * has responded, and does not stop a replaced primary. {@code backup-views} (correct) replicates
 * before it responds, and has a majority of all nodes agree on the primary and its backups. In
 * both, {@code replicated.StoreNode} routes every request to the primary, including reads.
 *
 * <p>{@code backup-later} ({@code LateBackup}) is available as long as one node is up, and a
 * returning node follows any primary from which it receives a message. {@code backup-views} ({@code
 * ViewedBackup}) is linearizable for each key, and needs a majority of all nodes and one member of
 * the last view.
 *
 * <p>{@code backup-views} stores the view in a CASPaxos register on all nodes, and shares the code
 * for the log and its replication with Raft. The difference is that an entry must reach all current
 * members instead of a majority of a fixed group. The view can therefore shrink to a single node,
 * one failure at a time. The primary treats a node as a member as soon as it proposes to add that
 * node, because the new view may be chosen before the primary learns the result.
 *
 * <p>The requests are {@code read}, {@code write} and {@code cas}, as described in the package
 * {@code ring}. A failover is logged in three phases: {@code failover-detect} ends when a node
 * notices that the primary is silent, {@code failover-elect} when the next primary has been chosen,
 * and {@code failover-catch-up} when the new primary serves clients.
 */
@NullMarked
package dev.ordeal.systems.backup;

import org.jspecify.annotations.NullMarked;
