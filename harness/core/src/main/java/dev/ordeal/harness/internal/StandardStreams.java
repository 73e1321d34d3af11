package dev.ordeal.harness.internal;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Diverts the standard streams of this JVM into the logs of applications that run in it. Nothing
 * shows which application has written a line, so all logs that are open get it.
 */
public final class StandardStreams {
  /** Guarded by itself, as are the changes of the standard streams. */
  private static final List<OutputStream> LOGS = new ArrayList<>();

  private StandardStreams() {}

  /** Returns the standard output for Ordeal's own messages, which is never diverted. */
  public static PrintStream out() {
    return original(System.out);
  }

  /** Appends standard output and error to a file instead, until the returned action runs. */
  public static Runnable divertTo(Path file) {
    try {
      // Unlike a channel, this stream survives a write by an interrupted thread.
      var log = new FileOutputStream(file.toFile(), true);
      synchronized (LOGS) {
        LOGS.add(log);
        System.setOut(new Diverted(original(System.out)));
        System.setErr(new Diverted(original(System.err)));
      }
      return () -> end(log);
    } catch (IOException failure) {
      throw new UncheckedIOException("cannot write to " + file, failure);
    }
  }

  private static void end(OutputStream log) {
    try (log) {
      synchronized (LOGS) {
        LOGS.remove(log);
        if (LOGS.isEmpty()) {
          System.setOut(original(System.out));
          System.setErr(original(System.err));
        }
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private static PrintStream original(PrintStream stream) {
    return stream instanceof Diverted diverted ? diverted.original : stream;
  }

  private static final class Diverted extends PrintStream {
    private final PrintStream original;

    Diverted(PrintStream original) {
      super(new ToLogs(original), false, StandardCharsets.UTF_8);
      this.original = original;
    }
  }

  /** A logger may keep this stream after the last log has closed, and then reaches the console. */
  private static final class ToLogs extends OutputStream {
    private final PrintStream original;

    ToLogs(PrintStream original) {
      this.original = original;
    }

    @Override
    public void write(int one) throws IOException {
      write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
      synchronized (LOGS) {
        for (OutputStream log : LOGS) {
          log.write(bytes, from, length);
        }
        if (!LOGS.isEmpty()) {
          return;
        }
      }
      original.write(bytes, from, length);
    }
  }
}
