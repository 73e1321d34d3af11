package dev.ordeal.testing;

import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.function.Executable;

/** Starts processes beside a test. Each has a copy of every socket of this JVM for a moment. */
public final class ProcessStarts {
  private static final int PROCESSES = 300;

  private ProcessStarts() {}

  /** Repeats a check while another thread starts the program {@code true} again and again. */
  public static void repeatMeanwhile(Executable check) throws Throwable {
    var starting =
        new FutureTask<>(() -> {
          for (int i = 0; i < PROCESSES; i++) {
            new ProcessBuilder("true").start().waitFor();
          }
          return PROCESSES;
        });
    new Thread(starting).start();
    try {
      do {
        check.execute();
      } while (!starting.isDone());
    } finally {
      starting.get();
    }
  }
}
