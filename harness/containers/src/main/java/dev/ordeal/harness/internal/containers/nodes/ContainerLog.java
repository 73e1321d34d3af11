package dev.ordeal.harness.internal.containers.nodes;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.model.Frame;
import com.github.dockerjava.api.model.StreamType;
import dev.ordeal.harness.cluster.internal.capabilities.WholeLogs;
import dev.ordeal.harness.internal.Waiting;
import dev.ordeal.harness.internal.containers.engine.Transfer;
import dev.ordeal.harness.internal.containers.engine.Transfer.Timeouts;
import java.io.Closeable;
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
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The log file of one containerised node, kept across restarts. It interleaves the container's
 * output with marker lines that record what Ordeal did to the node. Output is written as it
 * arrives, so that the log survives if the test JVM is killed.
 */
final class ContainerLog implements AutoCloseable {
  private static final Duration SILENCE = Duration.ofSeconds(5);

  /** Limits the wait for a container that is still running and printing. */
  private static final Duration LONGEST_WAIT = Duration.ofMinutes(1);

  private static final int TAIL_BYTES = 16 * 1024;

  private final Path file;
  private final OutputStream out;
  private StampedFrames frames = new StampedFrames(Instant.EPOCH);
  private @Nullable Following following;

  private record Following(Transfer transfer, Closeable stream) {}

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
    // Each new stream replays the output from the beginning.
    var recent = frames.next();
    frames = recent;
    var transfer = new Transfer();
    ResultCallback.Adapter<Frame> callback =
        transfer.callback(frame -> {
          byte[] bytes = frame.getPayload();
          write(
              frame.getStreamType() == StreamType.RAW ? recent.takeRaw(bytes) : recent.take(bytes));
          return true;
        });
    following = new Following(transfer, callback);
    client
        .logContainerCmd(container)
        .withStdOut(true)
        .withStdErr(true)
        .withTimestamps(true)
        .withFollowStream(true)
        .exec(callback);
  }

  /** Waits for the remaining output of a container that has exited, for as long as it arrives. */
  void finish() {
    var rest = following;
    following = null;
    if (rest == null) {
      return;
    }
    var stream = rest.stream();
    try (stream) {
      boolean hasEnded =
          Waiting.uninterruptibly(LONGEST_WAIT.toNanos(), (time, unit) -> await(rest, time, unit));
      write(frames.rest());
      if (!hasEnded) {
        mark(WholeLogs.LOSS + "the rest of the container's log did not arrive in time");
      }
    } catch (IOException | RuntimeException lost) {
      mark(WholeLogs.LOSS + "the rest of the container's log could not be read: " + lost);
    }
  }

  private static boolean await(Following rest, long time, TimeUnit unit)
      throws InterruptedException {
    rest.transfer().advance();
    var limit = Duration.ofNanos(unit.toNanos(time));
    try {
      return rest.transfer().await(new Timeouts(SILENCE, SILENCE, limit), rest.transfer()::abandon);
    } catch (ExecutionException failure) {
      throw new IllegalStateException(failure.getCause());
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
