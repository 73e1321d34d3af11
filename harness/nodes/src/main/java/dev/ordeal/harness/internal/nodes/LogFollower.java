package dev.ordeal.harness.internal.nodes;

import dev.ordeal.harness.cluster.internal.capabilities.WholeLogs;
import dev.ordeal.results.internal.environment.Daemons;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Tails a node's log file and passes each new line to a listener. A dedicated thread polls every
 * few milliseconds, so that a fault that is triggered by a log line can be injected promptly.
 */
final class LogFollower implements WholeLogs.Reading {
  private static final long LOOK_MILLIS = 5;

  private final Path file;
  private final Runnable flush;
  private final Function<Boolean, Optional<String>> doubt;
  private final Consumer<String> listener;
  private final Thread thread;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final LogLines lines;
  private Optional<String> loss = Optional.empty();
  private boolean hasColours;

  LogFollower(
      String name,
      Path file,
      Runnable flush,
      Function<Boolean, Optional<String>> doubt,
      boolean fromStart,
      Consumer<String> listener) {
    this.file = file;
    this.flush = flush;
    this.doubt = doubt;
    this.listener = listener;
    this.lines = fromStart ? LogLines.ofAll(file) : LogLines.fromNowOn(file);
    this.thread = Daemons.thread("ordeal-log-" + name, this::run);
  }

  void start() {
    thread.start();
  }

  private void run() {
    try (lines) {
      while (!closed.await(LOOK_MILLIS, TimeUnit.MILLISECONDS)) {
        read();
      }
    } catch (IOException | InterruptedException lost) {
      fail(lost);
    }
  }

  @Override
  public void catchUp() {
    flush.run();
    read();
  }

  private synchronized void read() {
    try {
      if (closed.getCount() > 0) {
        lines.read(this::dispatch);
      }
    } catch (IOException lost) {
      fail(lost);
    }
  }

  @Override
  public synchronized Optional<String> finish() {
    try {
      if (closed.getCount() == 0) {
        return loss.or(() -> Optional.of("its cluster was closed"));
      }
      flush.run();
      var skipped = lines.finish(this::dispatch);
      loss = loss.or(() -> skipped).or(() -> doubt.apply(hasColours));
    } catch (IOException lost) {
      fail(lost);
    }
    close();
    return loss;
  }

  private synchronized void fail(Exception cause) {
    loss = Optional.of("it could not be read: " + cause);
    warn("stopped following the log " + file + ": " + cause);
    close();
  }

  private void dispatch(String line) {
    loss = loss.or(() -> LogLines.lossIn(line));
    hasColours |= line.contains("\033[");
    if (closed.getCount() == 0 || LogLines.isMark(line)) {
      return;
    }
    try {
      listener.accept(line);
    } catch (RuntimeException broken) {
      warn("a listener of the log " + file + " threw an exception: " + broken);
    }
  }

  private static void warn(String text) {
    System.getLogger(LogFollower.class.getName()).log(System.Logger.Level.WARNING, text);
  }

  /** Returns whether it has stopped following. */
  boolean isClosed() {
    return closed.getCount() == 0;
  }

  @Override
  public void close() {
    closed.countDown();
  }
}
