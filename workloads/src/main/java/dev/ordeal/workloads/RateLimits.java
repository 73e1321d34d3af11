package dev.ordeal.workloads;

import static dev.ordeal.harness.generator.Generators.any;
import static dev.ordeal.harness.generator.Generators.cycle;
import static dev.ordeal.harness.generator.Generators.eachProcess;
import static dev.ordeal.harness.generator.Generators.invoke;
import static dev.ordeal.harness.generator.Generators.sequence;
import static dev.ordeal.harness.generator.Generators.sleep;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.services.ServiceCheckers;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.Op;
import java.time.Duration;

/**
 * A workload for rate limiters. Clients send bursts of twice the allowed number of requests. The
 * bursts begin at varying offsets within a window.
 *
 * <p>A client must implement this operation:
 *
 * <table>
 * <caption>Operations</caption>
 * <tr><th>f</th><th>input</th><th>ok</th><th>fail</th></tr>
 * <tr><td>{@code request}</td><td></td><td>the request was admitted</td>
 * <td>the limiter rejected the request</td></tr>
 * </table>
 *
 * <p>A request is admitted at some instant between its invocation and its completion, as measured
 * by the trial's clock. The checker counts only requests that definitely fall into the same window,
 * so node clocks are irrelevant and a correct limiter is never reported as faulty.
 *
 * <p>A fixed-window limiter can admit twice its limit around the boundary between two windows; to
 * allow this, specify twice the limit. For a token bucket, specify the bucket size plus the refill
 * during one window.
 *
 * <p>A run can be valid only if it tested the limit: within some window, the admitted and the
 * rejected requests together must outnumber the limit. A failed request counts as rejected only if
 * its cause is {@code REJECTED}, as for HTTP 429 or {@code op.fail("limited")}. Refused
 * connections, timeouts and 5xx responses do not count. If the limiter responds with 503, use
 * {@code .ok(503).complete(op, it -> it.status() == 503 ? op.fail("limited") : op.ok())}. The run
 * is also inconclusive if the limiter admits no request at all, or none after the final heal.
 *
 * <p>The checker shortens the window by 2 ms plus 0.1 %, to allow for clock rounding and drift.
 */
public final class RateLimits {
  /** A burst takes a third of a window. */
  private static final int BURST = 2;

  private static final double PER_WINDOW = 6;

  /** A burst and its pause take about 1.4 windows, so bursts begin at varying offsets. */
  private static final double REST = 1.07;

  private static final Duration RETRY = Duration.ofMillis(100);

  private RateLimits() {}

  /**
   * Returns a workload that checks that at most {@code limit} requests are admitted in any interval
   * of length {@code window}.
   */
  public static Workload atMost(Client.Connector connector, int limit, Duration window) {
    Checker checker = ServiceCheckers.rateLimit(limit, window);
    double seconds = window.toNanos() / 1e9;
    Generator burst =
        invoke("request").repeat((long) BURST * limit).rate(PER_WINDOW * limit / seconds);
    Duration rest = Duration.ofNanos((long) (REST * window.toNanos()));
    return new Workload(
        "rate-limit",
        connector,
        cycle(burst, sleep(rest)),
        finalPhase(rest),
        checker.vocabulary().speaker(),
        checker);
  }

  /**
   * Returns the final phase: every client must get a decision from the limiter, and one request
   * must be admitted. After a rejection it waits for a whole window, because some limiters also
   * count rejected requests.
   */
  private static Generator finalPhase(Duration rest) {
    Generator requests = invoke("request").repeat();
    return any(
        eachProcess(
            requests.stagger(RETRY).stopWhen(end -> end.type() == Op.Type.OK || isRejection(end))),
        sequence(sleep(rest), requests.delay(rest)).stopWhen(end -> end.type() == Op.Type.OK));
  }

  private static boolean isRejection(Op end) {
    return end.type() == Op.Type.FAIL && end.cause() == FailureCause.REJECTED;
  }
}
