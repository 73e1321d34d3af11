package dev.ordeal.harness.internal.hosts;

import dev.ordeal.harness.internal.Folders;
import dev.ordeal.harness.internal.nodes.KeptData;
import dev.ordeal.harness.internal.packets.Shell;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Copies the data of a node that is down from its host to this machine. */
final class Download {
  private static final int LONGEST_FIELD = 8192;

  private Download() {}

  /**
   * Replaces the contents of a folder with the node's data.
   *
   * @throws KeptData.TooLarge if the data is too large for an archive
   */
  static void data(HostConnection host, String node, Path folder) throws IOException {
    Folders.empty(folder);
    try (var channel = host.channel("send " + Shell.quoteText(node), List.of())) {
      try {
        read(channel.input(), folder);
      } catch (EOFException early) {
        throw new IOException(host.name() + " has not sent it: " + channel.errors(), early);
      }
    } catch (IllegalStateException | IllegalArgumentException failure) {
      throw new IOException(failure.getMessage(), failure);
    }
  }

  private static void read(InputStream in, Path folder) throws IOException {
    long total = 0;
    for (String mode = field(in); !mode.equals("end"); mode = field(in)) {
      long size = Long.parseLong(field(in));
      Path path = folder.resolve(field(in)).normalize();
      total += size;
      if (total > KeptData.MOST_READ) {
        throw new KeptData.TooLarge();
      } else if (!path.startsWith(folder.normalize())) {
        throw new IOException(path + " is outside the data folder");
      } else if (mode.equals("d")) {
        Files.createDirectories(path);
      } else {
        copy(in, size, path);
      }
    }
  }

  private static void copy(InputStream in, long size, Path file) throws IOException {
    var buffer = new byte[64 * 1024];
    try (var out = Files.newOutputStream(file)) {
      for (long left = size; left > 0; ) {
        int count = in.read(buffer, 0, (int) Math.min(left, buffer.length));
        if (count < 0) {
          throw new EOFException();
        }
        out.write(buffer, 0, count);
        left -= count;
      }
    }
  }

  private static String field(InputStream in) throws IOException {
    var bytes = new ByteArrayOutputStream();
    for (int next = in.read(); next != 0; next = in.read()) {
      if (next < 0 || bytes.size() > LONGEST_FIELD) {
        throw new EOFException();
      }
      bytes.write(next);
    }
    return bytes.toString(StandardCharsets.UTF_8);
  }
}
