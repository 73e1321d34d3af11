package dev.ordeal.harness.internal.nodes;

import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.internal.Waiting;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Asks a user's function whether a node is ready, and remembers why it is not. */
public final class ReadyQuestion {
  private static final int WHY_LENGTH = 2_000;
  private static final int PAUSE_MILLIS = 50;
  private static final String NO = "readyWhen says no";

  private final Node node;
  private final Predicate<? super Node> when;
  private volatile String no = NO;

  /** Thrown by those of our own questions that know best how a no is told. */
  static final class NotYet extends RuntimeException {
    private static final long serialVersionUID = 1L;

    NotYet(String no) {
      super(no);
    }
  }

  /** A question that nobody has asked yet. */
  public ReadyQuestion(Node node, Predicate<? super Node> when) {
    this.node = node;
    this.when = when;
  }

  /**
   * Asks, on a thread of its own, since what a user wrote may hang.
   *
   * @param deadline until when it has to answer, as {@link System#nanoTime} tells it
   * @param isMoot ends the wait early
   */
  public boolean saysYes(long deadline, BooleanSupplier isMoot) {
    var said = new CompletableFuture<Boolean>();
    var thread = new Thread(() -> said.complete(ask()), "ordeal-ready-" + node.name());
    thread.setDaemon(true);
    thread.start();
    try {
      do {
        try {
          return Waiting.get(said, TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS));
        } catch (TimeoutException | ExecutionException notYet) {
          // The check goes on.
        }
      } while (System.nanoTime() - deadline < 0 && !isMoot.getAsBoolean());
      return false;
    } finally {
      thread.interrupt();
    }
  }

  private boolean ask() {
    try {
      boolean ready = when.test(node);
      no = NO;
      return ready;
    } catch (NotYet notYet) {
      no = String.valueOf(notYet.getMessage());
      pause();
      return false;
    } catch (RuntimeException | Error notYet) {
      var text = notYet.toString();
      no = NO + " (" + text.substring(0, Math.min(WHY_LENGTH, text.length())) + ")";
      return false;
    }
  }

  /** A server writes down each request: it need not be asked as often as it can answer. */
  private static void pause() {
    try {
      TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
    } catch (InterruptedException early) {
      Thread.currentThread().interrupt();
    }
  }

  /** The name of the node. */
  public String node() {
    return node.name();
  }

  /** That it said no, and what it threw last. */
  public String no() {
    return no;
  }
}
