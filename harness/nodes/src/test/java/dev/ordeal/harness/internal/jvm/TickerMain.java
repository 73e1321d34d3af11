package dev.ordeal.harness.internal.jvm;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;

/**
 * A process that keeps appending bytes to a file, so that a test can see whether its threads are
 * running.
 */
final class TickerMain {
  private static final int BETWEEN_NANOS = 50_000;
  private static final int TICKS_MAX = 10_000_000;
  private static final int TICKS_PER_SAFEPOINT = 300;

  private TickerMain() {}

  /** Writes to the file that the first argument names. A second one adds frequent safepoints. */
  public static void main(String[] args) throws IOException {
    try (var ticks = Files.newOutputStream(Path.of(args[0]))) {
      for (int tick = 0; tick < TICKS_MAX; tick++) {
        ticks.write('.');
        if (args.length > 1 && tick % TICKS_PER_SAFEPOINT == 0) {
          Thread.getAllStackTraces();
        }
        LockSupport.parkNanos(BETWEEN_NANOS);
      }
    }
  }
}
