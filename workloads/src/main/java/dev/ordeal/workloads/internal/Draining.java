package dev.ordeal.workloads.internal;

import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.checkers.internal.timeline.ProgressRate;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The goal of the final phase of the job queue workload. A queue cannot be read without changing
 * it, so clients dequeue and acknowledge jobs. The goal is reached when no job is outstanding and
 * the queue has stayed empty on every node, because one empty response does not prove that a queue
 * is empty.
 *
 * @param isCheck whether it runs between two faults, and so ends as soon as no job is outstanding
 * @param quiet for how long no job may arrive before the phase ends, in nanoseconds
 * @param lastJob when a job last arrived, or the phase began
 * @param progress when the backlog shrank
 * @param workers the state of each client
 */
public record Draining(
    boolean isCheck,
    long quiet,
    Backlog backlog,
    long lastJob,
    ProgressRate progress,
    List<Worker> workers)
    implements Goal {
  /**
   * One client.
   *
   * @param job the job that it has yet to acknowledge
   * @param empty when its last dequeue began, if that found the queue empty; otherwise -1
   */
  record Worker(@Nullable Object job, long empty, long notBefore) {}

  /**
   * Returns the final generator of a queue.
   *
   * @param again the redelivery timeout, during which a job may wrongly come again; may be zero
   */
  public static Factory of(Backlog.Guarantee guarantee, Duration again) {
    return new Repeatable(of(guarantee, again, false), of(guarantee, again, true), true);
  }

  private static Factory of(Backlog.Guarantee guarantee, Duration again, boolean isCheck) {
    return (history, schedule) ->
        new Draining(
            isCheck,
            schedule.window().stability() + again.toNanos(),
            Backlog.of(history, guarantee),
            schedule.window().start(),
            ProgressRate.since(schedule.window().start()),
            Collections.nCopies(schedule.clients(), new Worker(null, -1, 0)));
  }

  @Override
  public boolean isReached(Context context, Schedule schedule) {
    return Goal.isIdle(context)
        && context.free().stream().allMatch(p -> isDone(workers.get(schedule.client(p))));
  }

  private boolean isDone(Worker worker) {
    boolean isDrained =
        isCheck
            ? workers.stream().anyMatch(any -> any.empty >= 0)
            : worker.empty >= lastJob + quiet;
    return worker.job == null && isDrained && backlog.isAccountedFor();
  }

  @Override
  public Optional<Step> due(Context context, Schedule schedule) {
    for (int process : context.free().stream().toArray()) {
      Worker worker = workers.get(schedule.client(process));
      if (!isDone(worker) && worker.notBefore <= context.time()) {
        Op op = worker.job == null ? Op.invoke("dequeue") : Op.invoke("ack", worker.job);
        return Optional.of(new Step(op, process, this));
      }
    }
    return Optional.empty();
  }

  @Override
  public LongStream alarms() {
    return workers.stream().mapToLong(Worker::notBefore);
  }

  @Override
  public long stuckAt(FinalWindow window) {
    return progress.stuckAt(Math.max(quiet, window.recovery() / 2));
  }

  @Override
  public Goal after(Op invocation, Op completion, Schedule schedule) {
    long now = completion.time();
    boolean isDequeue = invocation.value() == null;
    boolean isOk = completion.type() == Op.Type.OK;
    Object job = isDequeue && isOk ? completion.value() : null;
    long empty = isDequeue && isOk && job == null ? invocation.time() : -1;
    long notBefore = isDequeue && job == null ? schedule.nextPoll(now) : now;
    var after = new ArrayList<>(workers);
    after.set(schedule.client(completion.process()), new Worker(job, empty, notBefore));
    // A dequeue that times out long after the last job arrived does not explain a missing job.
    boolean isLate =
        isDequeue && !isOk && invocation.time() >= lastJob + schedule.window().stability();
    Backlog left = isLate ? backlog : backlog.after(invocation.value(), completion);
    return new Draining(
        isCheck,
        quiet,
        left,
        job == null ? lastJob : now,
        left.outstanding().equals(backlog.outstanding()) ? progress : progress.at(now),
        after);
  }
}
