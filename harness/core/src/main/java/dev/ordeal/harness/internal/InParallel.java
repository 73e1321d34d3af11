package dev.ordeal.harness.internal;

import dev.ordeal.harness.internal.time.RunClock;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/** Runs the same action for several items concurrently, with one thread per item. */
public final class InParallel {
  private InParallel() {}

  /** Waits until all actions have finished, and then throws the first failure, if any. */
  public static <T> void run(String what, Collection<T> things, Consumer<? super T> work) {
    var all =
        things.stream().map(thing -> begin(what, thing, work)).toArray(CompletableFuture[]::new);
    try {
      CompletableFuture.allOf(all).join();
    } catch (CompletionException failure) {
      if (failure.getCause() instanceof RuntimeException cause) {
        throw cause;
      }
      throw failure;
    }
  }

  /** Like {@link #run}, but the action for a single item runs in the calling thread. */
  public static <T> void ifSeveral(String what, Collection<T> things, Consumer<? super T> work) {
    if (things.size() > 1) {
      run(what, things, work);
    } else {
      things.forEach(work);
    }
  }

  private static <T> CompletableFuture<Boolean> begin(
      String what, T thing, Consumer<? super T> work) {
    var done = new CompletableFuture<Boolean>();
    RunClock.startWatched(
        "ordeal-" + what.replace(' ', '-'),
        () -> {
          try {
            work.accept(thing);
            done.complete(true);
          } catch (RuntimeException | Error failure) {
            done.completeExceptionally(failure);
          }
        });
    return done;
  }
}
