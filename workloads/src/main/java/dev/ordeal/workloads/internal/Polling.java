package dev.ordeal.workloads.internal;

import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.workloads.internal.Observations.Response;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The generator for the final phase of most workloads. After all faults are healed, it repeats the
 * workload's reads on every node until the responses contain all expected data and have stopped
 * changing, or until the recovery time is over.
 *
 * <p>Polling proceeds in rounds. In each round, every node gets a queue of the reads that are due,
 * and the clients of that node take their reads from this queue. Nodes are polled independently, so
 * a node that hangs does not delay the reads on the others.
 */
public final class Polling implements Generator {
  /** The responses of the current round, the newest first. */
  private record Received(Response response, @Nullable Received earlier) {}

  /** The reads that a node should do in this round, and how many of them it has begun. */
  private record Queue(List<Integer> reads, int begun) {}

  private record Round(Observations observations, long end) {}

  private final List<FinalRead> reads;
  private final Schedule schedule;
  private final Round round;
  private final List<Queue> queues;
  private final List<Poller> pollers;
  private final @Nullable Received received;

  private Polling(
      List<FinalRead> reads,
      Schedule schedule,
      Round round,
      List<Queue> queues,
      List<Poller> pollers,
      @Nullable Received received) {
    this.reads = reads;
    this.schedule = schedule;
    this.round = round;
    this.queues = queues;
    this.pollers = pollers;
    this.received = received;
  }

  /**
   * Returns the final generator that polls these reads.
   *
   * @param reads chooses the reads from what happened before the final phase
   */
  public static Generator of(Function<Written, List<FinalRead>> reads) {
    return Schedule.whenFinal(
        (History history, Schedule schedule) ->
            start(reads.apply(new Written(history, schedule.start())), schedule));
  }

  private static Generator start(List<FinalRead> reads, Schedule schedule) {
    if (reads.isEmpty()) {
      return Generators.nothing();
    }
    return context -> {
      var first = Poller.owing(reads.get(0).op().f());
      var pollers = Collections.nCopies(context.processes().concurrency(), first);
      var round = new Round(new Observations(reads, schedule), Long.MIN_VALUE);
      return new Polling(reads, schedule, round, List.of(), pollers, null).next(context);
    };
  }

  @Override
  public Next next(Context context) {
    long now = context.time();
    if (now >= schedule.deadline()) {
      return new Exhausted();
    }
    if (now >= round.end) {
      Polling planned = nextRound(now);
      return planned.isOver(context) ? new Exhausted() : planned.next(context);
    }
    long wake = round.end;
    for (int process : context.free().stream().toArray()) {
      Poller poller = pollers.get(slot(process));
      Queue queue = queues.get(schedule.node(process));
      if (poller.notBefore() > now) {
        wake = Math.min(wake, poller.notBefore());
      } else if (queue.begun < queue.reads.size()) {
        var rest = with(queues, schedule.node(process), new Queue(queue.reads, queue.begun + 1));
        return begin(queue.reads.get(queue.begun), process, rest, now);
      } else if (!poller.owed().isEmpty()) {
        return begin(nextOf(poller.owed().get(0), poller.read()), process, queues, now);
      }
    }
    return new Pending(wake, this);
  }

  private Polling nextRound(long now) {
    var responses = new ArrayList<Response>();
    for (Received one = received; one != null; one = one.earlier) {
      responses.add(one.response);
    }
    Collections.reverse(responses);
    Observations seen = round.observations.with(responses);
    var due = IntStream.range(0, schedule.nodes()).mapToObj(n -> new Queue(seen.due(n, now), 0));
    var next = new Round(seen, seen.nextRound(now));
    return new Polling(reads, schedule, next, due.toList(), pollers, null);
  }

  private boolean isOver(Context context) {
    return context.free().size() == context.processes().size()
        && context.processes().stream().allMatch(p -> pollers.get(slot(p)).owed().isEmpty())
        && context.processes().stream()
            .map(schedule::node)
            .distinct()
            .allMatch(round.observations::isConfirmed);
  }

  /** Returns the next read of a function after {@code last}, which may be one that always fails. */
  private int nextOf(String f, int last) {
    return IntStream.rangeClosed(1, reads.size())
        .map(step -> (last + step) % reads.size())
        .filter(read -> reads.get(read).op().f().equals(f))
        .findFirst()
        .orElseThrow();
  }

  private Next begin(int read, int process, List<Queue> rest, long now) {
    var busy = with(pollers, slot(process), pollers.get(slot(process)).beginning(read, now));
    return new Emit(
        reads.get(read).op().withProcess(process).withTime(now),
        new Polling(reads, schedule, round, rest, busy, received));
  }

  @Override
  public Generator update(Context context, Op event) {
    if (event.isNemesis() || !event.type().completes()) {
      return this;
    }
    int slot = slot(event.process());
    Poller poller = pollers.get(slot);
    if (poller.read() < 0) {
      return this;
    }
    String f = reads.get(poller.read()).op().f();
    Poller after =
        event.type() == Op.Type.OK ? poller.succeeded(f) : poller.failed(f, event.time());
    var response =
        new Response(poller.read(), schedule.node(event.process()), poller.begun(), event);
    return new Polling(
        reads,
        schedule,
        round,
        queues,
        with(pollers, slot, after),
        new Received(response, received));
  }

  private int slot(int process) {
    return process % pollers.size();
  }

  private static <T> List<T> with(List<T> list, int index, T element) {
    var copy = new ArrayList<>(list);
    copy.set(index, element);
    return copy;
  }
}
