package dev.ordeal.systems.storage;

import org.jspecify.annotations.Nullable;

/** A block's content as text, and its version. The text is null if the block was never written. */
record Copy(Version version, @Nullable String text) {
  static final Copy NONE = new Copy(Version.NONE, null);
}
