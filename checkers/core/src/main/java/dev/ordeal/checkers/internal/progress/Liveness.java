package dev.ordeal.checkers.internal.progress;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.internal.facts.Requests;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.History;
import dev.ordeal.history.internal.Notation;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Decides what follows from requests that were not served after the faults. No other class reports
 * {@code no-progress}. The first of these cases applies:
 *
 * <ol>
 *   <li>Clients never reached the system. That points to their addresses, and is inconclusive.
 *   <li>The requests got no response, and no request of the whole run succeeded. The system may
 *       never have kept up with its clients, and that is inconclusive.
 *   <li>The requests are <em>stuck</em>: they failed in a way that is not {@linkplain Legal legal}
 *       for the last half of the recovery time, and the cap did not cut that short. That is a
 *       violation.
 *   <li>Otherwise the failures may be correct, or the system may be slow. That is inconclusive.
 * </ol>
 *
 * @param wholeRun all requests of the function, or to the node, that is being checked
 * @param since the position after which requests must be served; that of the final heal if there is
 *     no window
 * @param window empty for an imported history, which states no recovery time that must be covered
 */
public record Liveness(Requests wholeRun, Legal legal, int since, Optional<FinalWindow> window) {
  /** The name of the anomaly. */
  public static final String NO_PROGRESS = "no-progress";

  /** The failures that a correct system may keep returning, as the workload's checker declares. */
  public enum Legal {
    /** Requests must succeed. */
    NOTHING,
    /** Requests may be rejected, as by a shop that is sold out. */
    REJECTIONS,
    /** Requests must only get a response. This is all that holds for an unknown workload. */
    ERRORS_AND_REJECTIONS
  }

  /**
   * Requests that should have been served.
   *
   * @param node their node, or empty if the finding concerns no single node
   * @param failure what did not happen, such as {@code no read succeeded after the final heal}
   * @param peers requests that also show the failure if they are stuck. A process that replaced
   *     another has not covered the recovery time by itself, but all clients of its node may have
   */
  public record Unserved(String node, String failure, Requests requests, Requests peers) {
    /** Describes requests that must be stuck by themselves. */
    public Unserved(String node, String failure, Requests requests) {
      this(node, failure, requests, requests);
    }
  }

  /** Reports either one violation, or one finding that makes the run inconclusive. */
  public void decide(Unserved unserved, Consumer<Anomaly> violations, Consumer<Gap> findings) {
    Requests requests = unserved.requests();
    String node = unserved.node();
    if (!wasReached()) {
      String text =
          "Clients never reached %s in the whole run, which ended with %s"
              .formatted(node.isEmpty() ? "the system" : node, requests.summary());
      findings.accept(Gap.of(Gap.Cause.NODE_NOT_REACHED, node, text));
      return;
    }
    boolean isStuck = isStuck(illegal(requests)) || isStuck(illegal(unserved.peers()));
    if (isStuck && !mayBeOverloaded(unserved)) {
      violations.accept(violation(unserved));
    } else {
      String hint =
          isStuck
              ? ". No request of the whole run succeeded, so the system may be overloaded"
              : hint(requests);
      String text = unserved.failure() + ", in " + requests.summary() + hint;
      findings.accept(Gap.of(Gap.Cause.NODE_NOT_RECOVERED, node, text));
    }
  }

  /** Where only silence is illegal, only a response shows that the address is right. */
  private boolean wasReached() {
    if (legal == Legal.ERRORS_AND_REJECTIONS) {
      return wholeRun.lastResponse() >= 0;
    }
    IntPredicate wasSent = at -> wholeRun.history().cause(at) != FailureCause.NOT_SENT;
    // If all requests are pending, nothing speaks against the address.
    return wholeRun.completions().anyMatch(wasSent) || wholeRun.completions().findAny().isEmpty();
  }

  private boolean mayBeOverloaded(Unserved unserved) {
    return illegal(unserved.peers()).lastResponse() < 0
        && !Requests.in(wholeRun.history()).load().hasSuccess();
  }

  /** Selects the requests that began after the system last behaved legally. */
  private Requests illegal(Requests requests) {
    boolean isResponseEnough = legal == Legal.ERRORS_AND_REJECTIONS;
    return isResponseEnough ? requests.after(lastResponse()) : requests.sinceSuccess();
  }

  private int lastResponse() {
    return wholeRun.after(since).lastResponse();
  }

  private boolean isRejectedLegally(Requests requests) {
    long halfway = window.map(FinalWindow::halfway).orElse(0L);
    return legal == Legal.REJECTIONS
        && requests.where(at -> requests.history().time(requests.end(at)) >= halfway).isRejecting();
  }

  private boolean isStuck(Requests requests) {
    return !requests.isEmpty()
        && !isRejectedLegally(requests)
        && window.map(known -> covers(requests, known)).orElse(true);
  }

  private boolean covers(Requests requests, FinalWindow known) {
    History history = requests.history();
    // A generator may wait before its first request and between two, and so misses the deadline.
    long pause = Math.max(known.stability(), requests.longestPause());
    int first =
        history.invocations().filter(at -> at > known.heal()).findFirst().orElse(known.heal() + 1);
    long deadline = history.time(first - 1) + known.length();
    return !known.isSlow()
        && requests.began() <= known.halfway()
        && isLasting(requests, known)
        && requests.ended()
            >= deadline - Math.min(pause, known.recovery() / Thresholds.LASTING_DIVISOR);
  }

  /** Returns whether failures span so much of the recovery time that they are not sporadic. */
  public static boolean isLasting(Requests failures, FinalWindow window) {
    return isLasting(failures.ended() - failures.began(), window);
  }

  /** Returns the same for failures that span this many nanoseconds. */
  public static boolean isLasting(long span, FinalWindow window) {
    return span >= window.recovery() / Thresholds.LASTING_DIVISOR;
  }

  private String hint(Requests requests) {
    if (isRejectedLegally(requests)) {
      return ". If these rejections are correct, supply enough test data, such as stock, for the"
          + " whole run";
    }
    return isStuck(requests) ? "" : ". The attempts did not cover the recovery time";
  }

  private Anomaly violation(Unserved unserved) {
    Requests stuck = illegal(unserved.requests());
    boolean isSilent = legal == Legal.ERRORS_AND_REJECTIONS;
    String failure =
        isSilent
            ? "%s did not respond within the recovery time of %s"
                .formatted(unserved.node(), Notation.moment(window.orElseThrow().length()))
            : unserved.failure();
    int response = isSilent ? lastResponse() : -1;
    int heal = window.map(FinalWindow::heal).orElse(since);
    var witness =
        IntStream.of(
                response,
                heal,
                stuck.first(),
                stuck.end(stuck.first()),
                stuck.last(),
                stuck.end(stuck.last()))
            .filter(at -> at >= 0)
            .distinct()
            .sorted()
            .mapToObj(stuck.history()::get)
            .toList();
    String peers =
        isStuck(stuck)
            ? ""
            : ". No client of its node has succeeded since "
                + Notation.moment(illegal(unserved.peers()).began());
    return new Anomaly(NO_PROGRESS, failure + ", in " + stuck.summary() + peers, witness);
  }
}
