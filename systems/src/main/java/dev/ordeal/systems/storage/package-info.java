/**
 * Block storage on a disk array in which each node is one disk: striped (buggy), mirrored and
 * erasure-coded.
 *
 * <p>{@link dev.ordeal.systems.storage.RedundantDisks} is the base class of the two correct
 * variants, and explains why the loss of a disk loses no acknowledged write.
 */
@NullMarked
package dev.ordeal.systems.storage;

import org.jspecify.annotations.NullMarked;
