package dev.ordeal.harness.cluster.containers;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.model.Frame;
import dev.ordeal.harness.internal.Waiting;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The log file of one containerised node, kept across restarts. It interleaves the container's
 * output with marker lines that record what Ordeal did to the node. Output is written as it
 * arrives, so that the log survives if the test JVM is killed.
 */
final class ContainerLog implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  private static final int TAIL_BYTES = 16 * 1024;

  private final Path file;
  private final OutputStream out;
  private String last = "";
  private String known = "";
  private ResultCallback.@Nullable Adapter<Frame> following;

  ContainerLog(Path file) {
    this.file = file;
    try {
      this.out = Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException failure) {
      throw new UncheckedIOException("cannot write the log " + file, failure);
    }
  }

  /** Appends a marker line such as {@code --- 2026-11-21T10:22:31.123Z started ...}. */
  void mark(String what) {
    write(
        ("--- " + Instant.now().truncatedTo(ChronoUnit.MILLIS) + " " + what + "\n")
            .getBytes(StandardCharsets.UTF_8));
  }

  private synchronized void write(byte[] bytes) {
    try {
      out.write(bytes);
    } catch (IOException failure) {
      System.getLogger(ContainerLog.class.getName())
          .log(System.Logger.Level.WARNING, "cannot write the log " + file, failure);
    }
  }

  /** Streams the container's output into the log. The stream ends when the container exits. */
  void follow(DockerClient client, String container) {
    finish();
    rememberWhatIsKnown();
    var callback =
        new ResultCallback.Adapter<Frame>() {
          @Override
          public void onNext(Frame frame) {
            take(frame.getPayload());
          }
        };
    following = callback;
    client
        .logContainerCmd(container)
        .withStdOut(true)
        .withStdErr(true)
        .withTimestamps(true)
        .withFollowStream(true)
        .exec(callback);
  }

  private synchronized void rememberWhatIsKnown() {
    known = last;
  }

  /**
   * Appends a line unless it is already in the log. Each new stream replays the output from the
   * beginning, so duplicates are recognised by their fixed-length timestamps.
   */
  private synchronized void take(byte[] payload) {
    int space = 0;
    while (space < payload.length && payload[space] != ' ') {
      space++;
    }
    var stamp = new String(payload, 0, space, StandardCharsets.UTF_8);
    if (stamp.compareTo(known) > 0) {
      last = stamp;
      write(Arrays.copyOfRange(payload, Math.min(space + 1, payload.length), payload.length));
    }
  }

  /** Waits up to five seconds for the remaining output of a container that has exited. */
  void finish() {
    var callback = following;
    following = null;
    if (callback == null) {
      return;
    }
    try (callback) {
      Waiting.uninterruptibly(PATIENCE.toNanos(), callback::awaitCompletion);
    } catch (IOException | RuntimeException lost) {
      mark("the rest of the container's log could not be read: " + lost);
    }
  }

  /** Returns the last lines of the log, or an empty list if it cannot be read. */
  List<String> tail(int lines) {
    try (var log = new RandomAccessFile(file.toFile(), "r")) {
      long start = Math.max(0, log.length() - TAIL_BYTES);
      var bytes = new byte[(int) (log.length() - start)];
      log.seek(start);
      log.readFully(bytes);
      // Decode leniently: nodes may print bytes in any charset.
      var all = new String(bytes, StandardCharsets.UTF_8).lines().toList();
      return all.subList(Math.max(0, all.size() - lines), all.size());
    } catch (IOException unreadable) {
      return List.of();
    }
  }

  @Override
  public synchronized void close() {
    try {
      out.close();
    } catch (IOException failure) {
      throw new UncheckedIOException("cannot close the log " + file, failure);
    }
  }
}
