package dev.ordeal.harness.internal.nodes;

import dev.ordeal.results.internal.secrets.SecretBytes;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;

/** Keeps the stored copy of one node's log up to date, without its credentials. Not thread-safe. */
final class RedactedLog {
  private static final int BLOCK = 1 << 20;

  /** A server may log a token that it issues before the client has received it. */
  private static final int REVISED = 1 << 16;

  private final File raw;
  private final File stored;
  private long copied;
  private long seen;
  private int version = SecretBytes.version();

  /** The log of an earlier cluster of the same run stays the beginning of this one. */
  RedactedLog(Path raw, Path stored) throws IOException {
    this.raw = raw.toFile();
    this.stored = stored.toFile();
    if (Files.isRegularFile(stored)) {
      copied = Files.size(Files.copy(stored, raw));
    }
  }

  /**
   * Copies the new lines, and revises the latest ones if more credentials have become known.
   *
   * @param isLast whether to copy an unfinished line too, which could still end in a credential
   */
  void update(boolean isLast) throws IOException {
    long size = raw.length();
    int known = SecretBytes.version();
    if (size == 0 || (size == seen && known == version && !isLast)) {
      return;
    }
    try (var in = new RandomAccessFile(raw, "r");
        var out = new RandomAccessFile(stored, "rw")) {
      if (known != version) {
        revise(out);
      }
      for (long before = -1; copied < size && copied > before; ) {
        before = copied;
        copyBlock(in, out, size, isLast);
      }
    }
    seen = size;
    version = known;
  }

  private void revise(RandomAccessFile out) throws IOException {
    long from = Math.max(0, copied - REVISED);
    byte[] latest = read(out, from, Math.min(copied, out.length()));
    SecretBytes.maskLog(latest);
    out.seek(from);
    out.write(latest);
  }

  /** Copies up to the end of a line. A long line is split, and searched with an overlap. */
  private void copyBlock(RandomAccessFile in, RandomAccessFile out, long size, boolean isLast)
      throws IOException {
    long from = Math.max(0, copied - SecretBytes.reach());
    byte[] part = read(in, from, Math.min(size, copied + BLOCK + SecretBytes.reach()));
    int start = (int) (copied - from);
    int end = part.length;
    if (!isLast || from + end < size) {
      int safe = Math.max(start, end - SecretBytes.reach());
      while (end > safe && part[end - 1] != '\n') {
        end--;
      }
    }
    SecretBytes.maskLog(part);
    out.seek(copied);
    out.write(part, start, end - start);
    copied += end - start;
  }

  private static byte[] read(RandomAccessFile file, long from, long to) throws IOException {
    var bytes = new byte[(int) Math.max(0, to - from)];
    file.seek(from);
    file.readFully(bytes);
    return bytes;
  }
}
