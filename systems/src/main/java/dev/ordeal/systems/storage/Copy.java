package dev.ordeal.systems.storage;

import org.jspecify.annotations.Nullable;

/**
 * A copy of one block of a disk array: the block's content as text, and the version of that
 * content. The text is null if the block was never written.
 */
record Copy(Version version, @Nullable String text) {
  static final Copy NONE = new Copy(Version.NONE, null);
}
