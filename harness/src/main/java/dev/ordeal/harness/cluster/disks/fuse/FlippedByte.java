package dev.ordeal.harness.cluster.disks.fuse;

/** A corrupted byte: the bits that were flipped, and whether it has been read since. */
final class FlippedByte {
  private final byte mask;
  private boolean read;

  FlippedByte(byte mask) {
    this.mask = mask;
  }

  byte mask() {
    return mask;
  }

  /** Records a read, and returns whether it is the first. */
  boolean firstRead() {
    boolean first = !read;
    read = true;
    return first;
  }
}
