package dev.ordeal.harness.internal.sockets;

import dev.ordeal.harness.internal.platform.Proc;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/**
 * Notices the connections to a Unix domain socket. Linux updates the access time of the socket's
 * file at a connection; with the default mount option relatime, only at the first one after a
 * change of the file's attributes.
 */
final class UnixListener {
  private final String path;
  private boolean isMeasurable;
  private long accessed;

  /**
   * Begins to watch a socket. The name of an abstract one, which has no file, begins with
   * {@code @}.
   */
  UnixListener(String path, Proc proc) {
    this.path = path;
    this.isMeasurable = !path.startsWith("@") && keepsAccessTimes(proc);
    wasUsed();
  }

  private boolean keepsAccessTimes(Proc proc) {
    try {
      String real = new File(path).getCanonicalPath();
      // The columns are the device, the mount point, the type and the options.
      return proc.lines("self/mounts").stream()
          .map(row -> row.split(" ", -1))
          .filter(mount ->
              mount[1].equals("/") || real.startsWith(mount[1].replace("\\040", " ") + "/"))
          .reduce((outer, later) -> later[1].length() < outer[1].length() ? outer : later)
          .filter(mount -> !mount[2].startsWith("fuse") && !mount[3].contains("noatime"))
          .isPresent();
    } catch (IOException unreadable) {
      return false;
    }
  }

  /** Returns whether every use has been noticeable so far. */
  boolean isMeasurable() {
    return isMeasurable;
  }

  /** Returns whether a client has connected since the previous call. */
  boolean wasUsed() {
    if (!isMeasurable) {
      return false;
    }
    try {
      var times = Files.readAttributes(Path.of(path), BasicFileAttributes.class);
      long before = accessed;
      accessed = times.lastAccessTime().toMillis();
      if (accessed != before) {
        var file = new File(path);
        isMeasurable = file.setLastModified(times.lastModifiedTime().toMillis()) || !file.exists();
      }
      return accessed != before;
    } catch (NoSuchFileException removed) {
      return false;
    } catch (IOException | InvalidPathException unreadable) {
      isMeasurable = false;
      return false;
    }
  }
}
