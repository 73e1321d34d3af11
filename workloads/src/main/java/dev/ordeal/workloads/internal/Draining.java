package dev.ordeal.workloads.internal;

import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The generator for the final phase of the job queue workload. A queue cannot be read without
 * changing it, so this generator dequeues and acknowledges jobs. It stops when no job is
 * outstanding and the queue has stayed empty on every node, or when the recovery time is over. It
 * keeps polling for a while because one empty response does not prove that a queue is empty.
 *
 * @param quiet for how long no job may arrive before the phase ends, in nanoseconds
 * @param lastJob when a job last arrived, or the phase began
 * @param workers the clients that have begun an operation, by process number modulo the number of
 *     clients
 */
public record Draining(
    Schedule schedule, long quiet, Backlog backlog, long lastJob, Map<Integer, Worker> workers)
    implements Generator {

  /**
   * One client.
   *
   * @param job the job that it has yet to acknowledge
   * @param begun when its last operation began
   * @param empty when its last dequeue began, if that found the queue empty; otherwise -1
   */
  record Worker(@Nullable Object job, long begun, long empty, long notBefore) {
    static final Worker IDLE = new Worker(null, 0, -1, 0);
  }

  /**
   * Returns the final generator of a queue.
   *
   * @param again the redelivery timeout, during which a job may wrongly come again; may be zero
   */
  public static Generator of(Backlog.Guarantee guarantee, Duration again) {
    return Schedule.whenFinal(
        (history, schedule) ->
            new Draining(
                schedule,
                schedule.stability() + again.toNanos(),
                Backlog.of(history, guarantee),
                schedule.start(),
                Map.of()));
  }

  @Override
  public Next next(Context context) {
    long now = context.time();
    if (now >= schedule.deadline()) {
      return new Exhausted();
    }
    long wake = schedule.deadline();
    boolean isOver = context.free().size() == context.processes().size();
    for (int process : context.free().stream().toArray()) {
      Worker worker = worker(process, context);
      if (worker.job == null && worker.empty >= lastJob + quiet && backlog.isAccountedFor()) {
        continue;
      }
      if (worker.notBefore <= now) {
        Op op = worker.job == null ? Op.invoke("dequeue") : Op.invoke("ack", worker.job);
        var busy = with(process, context, new Worker(worker.job, now, -1, now));
        return new Emit(
            op.withProcess(process).withTime(now),
            new Draining(schedule, quiet, backlog, lastJob, busy));
      }
      isOver = false;
      wake = Math.min(wake, worker.notBefore);
    }
    return isOver ? new Exhausted() : new Pending(wake, this);
  }

  @Override
  public Generator update(Context context, Op event) {
    if (event.isNemesis() || !event.type().completes()) {
      return this;
    }
    Worker worker = worker(event.process(), context);
    long now = event.time();
    boolean isDequeue = worker.job == null;
    boolean isOk = event.type() == Op.Type.OK;
    Object job = isDequeue && isOk ? event.value() : null;
    long empty = isDequeue && isOk && job == null ? worker.begun : -1;
    long notBefore = isDequeue && job == null ? schedule.nextPoll(now) : now;
    var after = with(event.process(), context, new Worker(job, worker.begun, empty, notBefore));
    // A dequeue that times out long after the last job arrived does not explain a missing job.
    boolean isLate = isDequeue && !isOk && worker.begun >= lastJob + schedule.stability();
    return new Draining(
        schedule,
        quiet,
        isLate ? backlog : backlog.after(worker.job, event),
        job == null ? lastJob : now,
        after);
  }

  private Worker worker(int process, Context context) {
    return workers.getOrDefault(process % context.processes().concurrency(), Worker.IDLE);
  }

  private Map<Integer, Worker> with(int process, Context context, Worker worker) {
    var copy = new HashMap<>(workers);
    copy.put(process % context.processes().concurrency(), worker);
    return copy;
  }
}
