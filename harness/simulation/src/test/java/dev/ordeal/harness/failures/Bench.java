package dev.ordeal.harness.failures;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/**
 * The fixture of one {@link Failure} case: a store folder, and actions that block until the case
 * ends.
 */
final class Bench implements AutoCloseable {
  private final Path store;
  private final List<Runnable> atEnd = new ArrayList<>();

  Bench(Path store) {
    this.store = store;
  }

  /** Returns the folder in which runs are stored. */
  Path store() {
    return store;
  }

  /** Registers an action to run when the case ends. */
  void atEnd(Runnable end) {
    atEnd.add(end);
  }

  /** Returns an action that blocks its caller, ignoring interrupts, until the case ends. */
  Runnable hang() {
    var over = new CountDownLatch(1);
    atEnd(over::countDown);
    return () -> {
      while (true) {
        try {
          over.await();
          return;
        } catch (InterruptedException ignored) {
          // This simulates code that ignores interrupts.
        }
      }
    };
  }

  @Override
  public void close() {
    atEnd.forEach(Runnable::run);
  }
}
