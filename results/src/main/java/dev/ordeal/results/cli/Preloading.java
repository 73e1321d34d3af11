package dev.ordeal.results.cli;

import dev.ordeal.checkers.Checkers;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.linearizable.Linearizable;
import dev.ordeal.checkers.models.Models;
import dev.ordeal.history.History;
import dev.ordeal.history.formats.ImportOptions;
import dev.ordeal.results.internal.environment.Daemons;
import dev.ordeal.results.report.internal.VerdictText;
import dev.ordeal.results.run.Conclusion;
import java.io.IOException;
import java.time.Instant;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * Loads and links the classes of a check on a second thread, while the first parses the arguments.
 * It does so by checking a history of two operations.
 */
final class Preloading implements Callable<String> {
  private final FutureTask<String> task = new FutureTask<>(this);
  private boolean isStarted;

  void start() {
    isStarted = true;
    Daemons.start("ordeal-preloading", task);
  }

  /** Waits for the end, because two threads that initialise the same classes can deadlock. */
  void await() {
    try {
      if (isStarted) {
        task.get();
      }
    } catch (ExecutionException e) {
      throw e.getCause() instanceof Error error ? error : new AssertionError(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public String call() throws IOException {
    var checker = Linearizable.of(Models.named("register-store").orElseThrow());
    Verdict verdict =
        Checkers.checkFile(ArchiveTraining.history(2, 1, true), ImportOptions.standard(), checker);
    return VerdictText.ofFile("", History.builder().build(), Conclusion.of(verdict, Instant.now()));
  }
}
