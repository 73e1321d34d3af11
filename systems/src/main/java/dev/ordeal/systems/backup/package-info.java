/**
 * Primary-backup replication of a key-value store. {@code backup-later} (buggy) replicates after it
 * has responded, and does not stop a replaced primary. {@code backup-views} (correct) replicates
 * before it responds, and has a majority of all nodes agree on the primary and its backups. In
 * both, {@code replicated.StoreNode} routes every request to the primary, including reads.
 */
@NullMarked
package dev.ordeal.systems.backup;

import org.jspecify.annotations.NullMarked;
