package dev.ordeal.harness.internal.nodes;

import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.internal.Waiting;
import dev.ordeal.results.internal.environment.Daemons;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Runs a node's readiness check, and remembers why it last failed. */
public final class ReadyQuestion {
  private static final int WHY_LENGTH = 2_000;
  private static final int PAUSE_MILLIS = 50;
  private static final String NO = "the readyWhen check fails";

  private final Node node;
  private final Predicate<? super Node> when;
  private volatile String no = NO;

  /** Thrown by built-in readiness checks to explain why the node is not ready. */
  public static final class NotYet extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public NotYet(String no) {
      super(no);
    }
  }

  /** Creates a check that has not run yet. */
  public ReadyQuestion(Node node, Predicate<? super Node> when) {
    this.node = node;
    this.when = when;
  }

  /**
   * Runs the check on a separate thread, because user code may hang, and returns whether it passed.
   *
   * @param deadline the deadline, as a value of {@link System#nanoTime}
   * @param isObsolete ends the wait early
   */
  public boolean passes(long deadline, BooleanSupplier isObsolete) {
    var result = new CompletableFuture<Boolean>();
    var thread = Daemons.thread("ordeal-ready-" + node.name(), () -> result.complete(runCheck()));
    thread.start();
    try {
      do {
        try {
          return Waiting.get(result, TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS));
        } catch (TimeoutException | ExecutionException notYet) {
          // The check is still running.
        }
      } while (System.nanoTime() - deadline < 0 && !isObsolete.getAsBoolean());
      return false;
    } finally {
      thread.interrupt();
    }
  }

  private boolean runCheck() {
    try {
      boolean ready = when.test(node);
      no = NO;
      return ready;
    } catch (NotYet notYet) {
      no = String.valueOf(notYet.getMessage());
      pause();
      return false;
    } catch (RuntimeException | Error notYet) {
      boolean isWrapper = notYet instanceof CompletionException && notYet.getCause() != null;
      var text = String.valueOf(isWrapper ? notYet.getCause() : notYet);
      no = NO + " (" + text.substring(0, Math.min(WHY_LENGTH, text.length())) + ")";
      return false;
    }
  }

  /** Limits the polling rate, because a server may log every request. */
  private static void pause() {
    try {
      TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
    } catch (InterruptedException early) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns why the check last failed, including any exception that it threw. */
  public String no() {
    return no;
  }
}
