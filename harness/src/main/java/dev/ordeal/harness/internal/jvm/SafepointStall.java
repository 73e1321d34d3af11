package dev.ordeal.harness.internal.jvm;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Holds a JVM at a safepoint, as a long garbage collection pause does. All threads that run Java
 * code stop, as do threads that return from native code. The process itself keeps running.
 *
 * <p>A JVM writes its log synchronously. The VM thread logs {@code begin VM_Operation} after all
 * other threads have stopped, and releases them only after the operation. This class redirects that
 * log into a full pipe, so the VM thread blocks inside the safepoint until the pipe is drained.
 * (Zhenyun Zhuang and Cuong Tran found that logging to slow disks prolongs pauses in this way:
 * "Eliminating Large JVM GC Pauses Caused by Background IO Traffic", LinkedIn Engineering, 2016.)
 * From JDK 13 on, the safepoint's log line gives its duration.
 */
final class SafepointStall {
  private static final Pattern STOOD = Pattern.compile("At safepoint: +([0-9]+) ns");
  private static final long PATIENCE = TimeUnit.SECONDS.toNanos(20);
  private static final double NANOS = 1e9;
  private static final int PAGE = 4096;

  /** Enough bytes for an operation's opening log line, but not for its closing line as well. */
  private static final int ROOM = 200;

  private static final int FILLS_MAX = 10;
  private static final int NOT_TO_BE_SEEN = -1;

  private final AttachedJvm jvm;
  private final String inside = "/tmp/ordeal-stall-" + UUID.randomUUID() + ".fifo";
  private final Path pipePath;
  private final RandomAccessFile pipe;
  private final StringBuilder log = new StringBuilder();
  private final AttachedJvm.Answer operation;

  /** The number of bytes in the pipe before the operation wrote to it. */
  private final int filled;

  private boolean released;
  private String said = "";

  private SafepointStall(AttachedJvm jvm) throws IOException {
    this.jvm = jvm;
    this.pipePath = jvm.inside(inside);
    JvmFiles.announce(pipePath);
    Commands.require("mkfifo", "-m", "666", pipePath.toString());
    this.pipe = new RandomAccessFile(pipePath.toFile(), "rw");
    try {
      // The JVM must open the pipe while it has room, or it could not respond to this command.
      jvm.command(
          "VM.log output=file="
              + inside
              + " what=vmoperation=debug,safepoint=info decorators=uptime");
      this.filled = fillButOneLine() ? readable() : NOT_TO_BE_SEEN;
      this.operation = jvm.begin("jcmd", "Thread.print");
    } catch (IOException | RuntimeException failure) {
      end();
      throw failure;
    }
  }

  /** Starts the stall, and returns once the threads have stopped. */
  static SafepointStall of(AttachedJvm jvm) {
    try {
      var stall = new SafepointStall(jvm);
      stall.awaitInForce();
      return stall;
    } catch (IOException failure) {
      throw new IllegalStateException("cannot stall a JVM: " + failure, failure);
    }
  }

  /**
   * Fills the pipe except for one line. The arrival of that line shows that the threads have
   * stopped, and the next line blocks. With larger kernel pages no line fits, which also stalls the
   * JVM but cannot be observed.
   *
   * @return whether there is room for one line
   */
  private boolean fillButOneLine() throws IOException {
    fill(PAGE, Integer.MAX_VALUE);
    for (int attempt = 0; attempt < FILLS_MAX; attempt++) {
      take(PAGE);
      // The block does not fit if the JVM has logged something in between.
      if (fill(PAGE - ROOM, 1)) {
        return true;
      }
      fill(PAGE, Integer.MAX_VALUE);
    }
    return false;
  }

  /** Writes blocks until the pipe is full, and returns whether all of them fitted. */
  private boolean fill(int block, int blocks) {
    return 0
        == Commands.run(
            "dd",
            "if=/dev/zero",
            "of=" + pipePath,
            "bs=" + block,
            "count=" + blocks,
            "oflag=nonblock");
  }

  private void awaitInForce() throws IOException {
    long deadline = System.nanoTime() + PATIENCE;
    while (readable() <= filled) {
      boolean isOver = operation.isWhole();
      if (isOver || System.nanoTime() - deadline > 0) {
        release();
        throw new IllegalStateException(
            "cannot stall a JVM: "
                + (isOver
                    ? "it has ended, or did not block at the safepoint"
                    : "its threads did not reach a safepoint in time"));
      }
      Commands.pause();
    }
  }

  /** Releases the threads, and returns a description of the pause that the JVM logged. */
  synchronized String release() {
    if (!released) {
      released = true;
      try (operation) {
        long deadline = System.nanoTime() + PATIENCE;
        while (!operation.isWhole() && System.nanoTime() - deadline < 0) {
          drain();
          Commands.pause();
        }
      } finally {
        end();
      }
      said = longest();
    }
    return said;
  }

  /** Turns off the JVM's logging to the pipe, and removes the pipe. */
  private void end() {
    try {
      drain();
      jvm.command("VM.log output=file=" + inside + " what=all=off");
    } catch (IllegalStateException hasEnded) {
      // The JVM's end of the pipe was closed when it ended.
    }
    try {
      drain();
      pipe.close();
      Files.deleteIfExists(pipePath);
    } catch (IOException failure) {
      throw new IllegalStateException("cannot remove " + pipePath + ": " + failure, failure);
    } finally {
      JvmFiles.forget(pipePath);
    }
  }

  private int readable() throws IOException {
    return reading().available();
  }

  @SuppressWarnings("resource") // a view of the pipe, which is closed separately
  private FileInputStream reading() throws IOException {
    return new FileInputStream(pipe.getFD());
  }

  private void take(int most) throws IOException {
    var bytes = new byte[most];
    int count = reading().read(bytes, 0, Math.min(most, readable()));
    log.append(Commands.text(bytes, Math.max(0, count)));
  }

  private void drain() {
    try {
      while (readable() > 0) {
        take(2 * PAGE);
      }
    } catch (IOException failure) {
      throw new IllegalStateException("cannot read " + pipePath + ": " + failure, failure);
    }
  }

  private String longest() {
    double longest =
        STOOD
            .matcher(log)
            .results()
            .mapToDouble(stood -> Long.parseLong(stood.group(1)) / NANOS)
            .max()
            .orElse(0);
    return longest == 0
        ? ""
        : String.format(
            Locale.ROOT, "was stalled at a safepoint for %.3f s, according to its JVM", longest);
  }
}
