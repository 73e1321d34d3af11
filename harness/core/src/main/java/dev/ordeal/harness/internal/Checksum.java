package dev.ordeal.harness.internal;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/**
 * Identifies the content of a large file for a cache. Its time cannot, because reproducible builds
 * fix that.
 */
public final class Checksum {
  private Checksum() {}

  /** Returns the size and the CRC-32C, which is fast enough for each start of a node. */
  public static String of(Path file) throws IOException {
    try (var in = Files.newInputStream(file);
        var out = new CheckedOutputStream(OutputStream.nullOutputStream(), new CRC32C())) {
      long size = in.transferTo(out);
      return size + " " + Long.toHexString(out.getChecksum().getValue());
    }
  }
}
