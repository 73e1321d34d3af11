package dev.ordeal.harness.internal.disks.fuse;

import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * Simulates bit rot in the fault-injecting file system by corrupting durable bytes on a node's
 * disk. The bytes are chosen at random from a seed.
 */
final class BitRot {
  private static final int DRAWS_PER_BYTE = 50;

  private final List<RegularFile> files = new ArrayList<>();
  private final Set<RegularFile> hit = new LinkedHashSet<>();
  private final Random random;
  private long durableBytes;

  /** Selects the files whose paths within the volume match a glob. */
  BitRot(Volume volume, String glob, long seed) {
    this.random = SeedMixing.random(seed);
    PathMatcher matcher = FileSystems.getDefault().getPathMatcher("glob:" + glob);
    volume
        .files()
        .forEach((path, file) -> {
          if (file.durable().size() > 0 && matcher.matches(Path.of(readable(path)))) {
            files.add(file);
            durableBytes += file.durable().size();
          }
        });
  }

  /** Decodes a name, which is stored with one character per byte, as UTF-8 for matching. */
  private static String readable(String path) {
    return new String(path.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
  }

  /** Corrupts up to the given number of bytes, and returns how many it corrupted. */
  int flip(int count) {
    int flipped = 0;
    for (long draws = (long) count * DRAWS_PER_BYTE; draws > 0 && flipped < count; draws--) {
      flipped += durableBytes > 0 && flipAt(nextBelow(durableBytes)) ? 1 : 0;
    }
    return flipped;
  }

  private long nextBelow(long bound) {
    return (random.nextLong() >>> 1) % bound;
  }

  private boolean flipAt(long position) {
    long offset = position;
    for (RegularFile file : files) {
      if (offset < file.durable().size()) {
        if (file.durable().rottenAt(offset)) {
          return false;
        }
        file.flip(offset, (byte) (1 + random.nextInt(255)));
        hit.add(file);
        return true;
      }
      offset -= file.durable().size();
    }
    return false;
  }

  /** Returns the files that were corrupted. */
  Set<RegularFile> hit() {
    return hit;
  }
}
