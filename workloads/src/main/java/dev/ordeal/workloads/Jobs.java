package dev.ordeal.workloads;

import static dev.ordeal.harness.generator.Generators.any;
import static dev.ordeal.harness.generator.Generators.eachProcess;
import static dev.ordeal.harness.generator.Generators.invoke;
import static dev.ordeal.harness.generator.Generators.nothing;
import static dev.ordeal.harness.generator.Generators.sequence;
import static dev.ordeal.harness.generator.Generators.sleep;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.services.ServiceCheckers;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.Op;
import dev.ordeal.workloads.internal.Backlog.Guarantee;
import dev.ordeal.workloads.internal.Draining;
import dev.ordeal.workloads.internal.Goal;
import dev.ordeal.workloads.internal.WriteProbe;
import java.time.Duration;
import java.util.function.Function;

/**
 * A workload for job queues with acknowledgements. Clients enqueue unique integers, dequeue jobs
 * and acknowledge them. In the final phase they dequeue until no job is outstanding or the recovery
 * time is over.
 *
 * <p>A client must implement these operations:
 *
 * <table>
 * <caption>Operations</caption>
 * <tr><th>f</th><th>input</th><th>ok</th><th>fail</th></tr>
 * <tr><td>{@code enqueue}</td><td>a job</td><td></td><td></td></tr>
 * <tr><td>{@code dequeue}</td><td></td><td>a job, or nil if there is none</td><td></td></tr>
 * <tr><td>{@code ack}</td><td>the job that this process dequeued last</td><td></td>
 * <td>the process no longer owns the job</td></tr>
 * </table>
 *
 * <p>There are three guarantees to choose from. {@link #once} requires that every job is delivered
 * exactly once. {@link #atLeastOnce} requires that every job is redelivered until it is
 * acknowledged, and never afterwards; to test this, one job in eight is left unacknowledged until
 * the final phase. {@link #durable} requires that every job is delivered, and allows duplicates.
 *
 * <p>A job is reported as lost only if the final phase drained the queue on every active node. A
 * node is active if it served dequeues concurrently with other nodes, so a standby need not be
 * drained. If an active node returns only errors in the final phase, the missing jobs may still be
 * on that node, and the verdict is inconclusive.
 *
 * <p>With {@link #once} or {@code Clients.jobs(queue)}, each indeterminate dequeue may have removed
 * one job, and so can hide a loss. The obligation {@code check undelivered jobs} then gives the
 * number of these dequeues. With {@link #durable}, workers are slow, so that jobs queue up.
 */
public final class Jobs {
  private static final Duration PACE = Duration.ofMillis(10);
  private static final Duration PAUSE = Duration.ofMillis(20);

  /** With this pause, ten workers leave half of the jobs queued, where a fault can lose them. */
  private static final Duration LONG_PAUSE = Duration.ofMillis(200);

  private static final double WORKERS = 10;
  private static final int LEFT = 8;

  private Jobs() {}

  /** Returns a workload that checks that no job is lost and no job is delivered twice. */
  public static Workload once(Client.Connector connector) {
    Goal.Factory end = Draining.of(Guarantee.ONCE, Duration.ZERO);
    return workload(connector, turn(Jobs::done), end, ServiceCheckers.jobsOnce());
  }

  /**
   * Returns a job queue workload that checks that no job is lost. Duplicates are allowed: a job may
   * be delivered again, even after it was acknowledged. If the response to a dequeue is lost, the
   * queue must deliver that job again within the recovery time. This last rule does not apply to
   * the client of {@link Clients#jobs(java.util.Queue)}, whose dequeue removes a job permanently.
   */
  public static Workload durable(Client.Connector connector) {
    Generator work = turn(context -> sleep(longPause(context)).next(context), Jobs::done);
    Goal.Factory end = Draining.of(Guarantee.DURABLE, Duration.ZERO);
    return workload(connector, work, end, ServiceCheckers.durableJobs());
  }

  /**
   * Returns a workload that checks that no job is lost and no job is redelivered after it was
   * acknowledged. The final phase waits for redeliveries. If {@code again} is more than a few
   * seconds, set a longer recovery time with {@code trial.recovery(...)}.
   *
   * @param again the maximum time between the delivery of a job and its redelivery, if it is not
   *     acknowledged
   */
  public static Workload atLeastOnce(Client.Connector connector, Duration again) {
    Checker checker = ServiceCheckers.jobsAgainAfter(again);
    Goal.Factory end = Draining.of(Guarantee.UNTIL_ACKNOWLEDGED, again);
    return workload(connector, turn(Jobs::mostlyDone), end, checker);
  }

  private static Workload workload(
      Client.Connector connector, Generator work, Goal.Factory end, Checker checker) {
    Generator puts = Numbered.ops((random, number, context) -> Op.invoke("enqueue", number));
    Generator all = any(puts.stagger(PACE), eachProcess(work.repeat()));
    Generator probed = WriteProbe.following(end, number -> Op.invoke("enqueue", number));
    return new Workload("jobs", connector, all, probed, checker.vocabulary().speaker(), checker);
  }

  private static Generator turn(Function<Op, Generator> work) {
    return turn(sleep(PAUSE), work);
  }

  private static Generator turn(Generator pause, Function<Op, Generator> work) {
    return sequence(pause, invoke("dequeue").whenOk(work));
  }

  /** A backlog must also build up with more workers, and at a lower pace. */
  private static Duration longPause(Context context) {
    double crowd = Math.max(1, context.processes().concurrency() / WORKERS);
    return Duration.ofNanos(Math.round(LONG_PAUSE.toNanos() * crowd / context.load().pace()));
  }

  /** A worker abandons its job if a check between two faults lets it take another. */
  private static Generator done(Op taken) {
    return taken.value() == null
        ? nothing()
        : invoke("ack", taken.value()).stopWhen(event -> event.f().equals("dequeue"));
  }

  /** Leaves some jobs unacknowledged, as a crashed worker would. */
  private static Generator mostlyDone(Op taken) {
    return taken.value() instanceof Long job && job % LEFT == 0 ? nothing() : done(taken);
  }
}
