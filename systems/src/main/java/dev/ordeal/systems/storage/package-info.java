/**
 * Block storage on a disk array in which each node is one disk: striped (buggy), mirrored and
 * erasure-coded.
 *
 * <p>{@link dev.ordeal.systems.storage.RedundantDisks} is the base class of the correct variants,
 * and explains why the loss of a disk loses no acknowledged write.
 *
 * <p>With five nodes, the variants compare as follows:
 *
 * <ul>
 *   <li>{@code storage-striped} (buggy, {@code StripedDisks}) needs 100 bytes for 100 bytes of
 *       data. All disks must respond, none may be lost, and an interrupted write may leave parts of
 *       two values.
 *   <li>{@code storage-mirrored} (correct, {@code MirroredDisks}) needs 500 bytes. Three disks must
 *       respond, and two may be lost at the same time.
 *   <li>{@code storage-verified} (correct) is mirrored too, and compares each disk with the others
 *       at every start ({@code Verification}). It alone survives files that were cut, deleted or
 *       replaced by older versions. After a restart of a majority, it needs all disks.
 *   <li>{@code storage-parity} (correct, {@code ParityDisks}) needs 167 bytes, plus old versions
 *       that are being replaced. Four disks must respond, and one may be lost.
 * </ul>
 *
 * <p>In the correct variants, a write is atomic. A checksum detects a flipped bit, and the block is
 * repaired from other disks. A replacement disk serves no block until it has rebuilt that block,
 * and the array keeps serving clients during the rebuild.
 *
 * <p>Any node accepts requests. {@code write {key, value}} returns {@code write_ok}, and {@code
 * read {key}} returns {@code read_ok {value}}. A value is an integer or a string.
 *
 * <p>The phase {@code rebuild} is the time to rebuild a disk, and {@code mend} the time to repair a
 * corrupt block. The metric {@code damaged-blocks} counts the corrupt blocks that a scrub found,
 * and {@code space-as-percent-of-data} is the space used on all disks, as a percentage of the data
 * size.
 */
@NullMarked
package dev.ordeal.systems.storage;

import org.jspecify.annotations.NullMarked;
