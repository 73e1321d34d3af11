package dev.ordeal.nemesis.internal.faults;

import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.internal.capabilities.DataFiles;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Finds the bytes that a node has written to a file. Servers preallocate files and pages with
 * zeros, whose damage would test nothing, so only the other bytes count. The file may be large and
 * on another machine, so few of its blocks are read.
 */
final class WrittenData {
  private static final int BLOCK = 64 << 10;

  /** A file of up to this many blocks is searched in full. */
  private static final int FEW_BLOCKS = 16;

  /** The draws for each wanted byte, which may hit an empty block or a byte that was chosen. */
  private static final int DRAWS = 8;

  private final DataFiles files;
  private final Node node;
  private final String file;
  private final long blocks;
  private final Map<Long, byte[]> read = new HashMap<>();

  WrittenData(DataFiles files, Node node, String file, long size) {
    this.files = files;
    this.node = node;
    this.file = file;
    this.blocks = (size + BLOCK - 1) / BLOCK;
  }

  private byte[] block(long number) {
    return read.computeIfAbsent(number, any -> files.read(node, file, number * BLOCK, BLOCK));
  }

  /** Returns the positions of the written bytes within a block. */
  private int[] written(long number) {
    byte[] block = block(number);
    return IntStream.range(0, block.length).filter(at -> block[at] != 0).toArray();
  }

  /**
   * Returns the offset after the last written byte, or 0 if there is none. In a large file, it may
   * be the beginning of an earlier gap instead.
   */
  long end() {
    long last = -1;
    for (long empty = blocks; empty - last > 1; ) {
      long next = empty == blocks || empty <= FEW_BLOCKS ? empty - 1 : (last + empty) / 2;
      if (written(next).length > 0) {
        last = next;
      } else {
        empty = next;
      }
    }
    return last < 0 ? 0 : last * BLOCK + IntStream.of(written(last)).max().orElseThrow() + 1;
  }

  /** Returns up to so many written bytes by their offsets, and at least one if there is any. */
  SortedMap<Long, Byte> choose(int count, RandomGenerator random) {
    var chosen = new TreeMap<Long, Byte>();
    long end = end();
    long draws = DRAWS * Math.min(count, end);
    for (long draw = 1; draw <= draws && chosen.size() < count; draw++) {
      long number = (draw == draws ? end - 1 : random.nextLong(end)) / BLOCK;
      int[] positions = written(number);
      if (positions.length > 0) {
        int at = positions[random.nextInt(positions.length)];
        chosen.put(number * BLOCK + at, block(number)[at]);
      }
    }
    return chosen;
  }
}
