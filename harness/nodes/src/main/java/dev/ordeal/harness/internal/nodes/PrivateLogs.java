package dev.ordeal.harness.internal.nodes;

import dev.ordeal.harness.internal.Folders;
import dev.ordeal.harness.internal.Waiting;
import dev.ordeal.harness.internal.reaper.AbandonedData;
import dev.ordeal.results.internal.environment.Daemons;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/**
 * The logs of a cluster's nodes as they print them, in a temporary folder that only this user can
 * read. Whatever decides a verdict reads those. The run's folder gets copies without credentials
 * while the nodes run, so that it is clean even if this JVM is killed.
 */
public final class PrivateLogs implements AutoCloseable {
  private static final String PREFIX = "ordeal-logs-";
  private static final Duration INTERVAL = Duration.ofMillis(20);

  private final Path folder;
  private final List<RedactedLog> logs = new ArrayList<>();
  private final CountDownLatch closed = new CountDownLatch(1);

  /** Creates the folder for the logs of these nodes. */
  public PrivateLogs(Path stored, List<String> nodes) {
    try {
      folder = Files.createTempDirectory(PREFIX).toAbsolutePath();
      AbandonedData.entrust(folder);
      sweep();
      for (String node : nodes) {
        logs.add(new RedactedLog(of(node), stored.resolve(node + ".log")));
      }
    } catch (IOException failure) {
      throw new UncheckedIOException("cannot create the nodes' logs: " + failure, failure);
    }
  }

  /** Begins to copy the logs into the run's folder. */
  public void start() {
    Daemons.start("ordeal-log-copies", this::copy);
  }

  /** Deletes the logs of a JVM that was killed together with its reaper. */
  private void sweep() throws IOException {
    UserPrincipal user = Files.getOwner(folder);
    var others = new ArrayList<Path>();
    try (var found = Files.newDirectoryStream(folder.resolveSibling(""), PREFIX + "*")) {
      for (Path other : found) {
        try {
          if (Files.getOwner(other, LinkOption.NOFOLLOW_LINKS).equals(user)) {
            others.add(other);
          }
        } catch (NoSuchFileException _) {
          // Its cluster has just closed.
        }
      }
    }
    AbandonedData.sweep(others);
  }

  /** Returns the file to which a node prints. */
  public Path of(String node) {
    return folder.resolve(node + ".log");
  }

  private void copy() {
    while (!Waiting.uninterruptibly(INTERVAL.toNanos(), closed::await)) {
      flush();
    }
  }

  /** Brings the stored copies up to date. */
  public synchronized void flush() {
    if (closed.getCount() > 0) {
      update(false);
    }
  }

  /** A copy that cannot be written is tried again, and does not change the verdict. */
  private void update(boolean isLast) {
    for (RedactedLog log : logs) {
      try {
        log.update(isLast);
      } catch (IOException failure) {
        var level = isLast ? System.Logger.Level.WARNING : System.Logger.Level.DEBUG;
        System.getLogger(PrivateLogs.class.getName()).log(level, "cannot store a log: " + failure);
      }
    }
  }

  /** Completes the copies, and deletes the folder. The nodes must have ended. */
  @Override
  public synchronized void close() {
    closed.countDown();
    update(true);
    try {
      Folders.delete(folder);
    } catch (IOException failure) {
      throw new UncheckedIOException("cannot delete the nodes' logs in " + folder, failure);
    }
    AbandonedData.release(folder);
  }
}
