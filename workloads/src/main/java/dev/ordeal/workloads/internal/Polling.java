package dev.ordeal.workloads.internal;

import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.workloads.internal.Observations.Response;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The goal of the final phase of most workloads. After all faults are healed, it repeats the
 * workload's reads on every node until the responses contain all expected data and have stopped
 * changing, or until the recovery time is over.
 *
 * <p>Polling proceeds in rounds. In each round, every node gets a queue of the reads that are due,
 * and the clients of that node take their reads from this queue. Nodes are polled independently, so
 * a node that hangs does not delay the reads on the others.
 */
public final class Polling implements Goal {
  /** The responses of the current round, the newest first. */
  private record Received(Response response, @Nullable Received earlier) {}

  /** The reads that a node should do in this round, and how many of them it has begun. */
  private record Queue(List<Integer> reads, int begun) {}

  private record Round(Observations observations, long end) {}

  private final List<FinalRead> reads;

  private final Round round;
  private final List<Queue> queues;
  private final List<Poller> pollers;
  private final @Nullable Received received;

  private Polling(
      List<FinalRead> reads,
      Round round,
      List<Queue> queues,
      List<Poller> pollers,
      @Nullable Received received) {
    this.reads = reads;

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
  public static Factory of(Function<Written, List<FinalRead>> reads) {
    return after(Duration.ZERO, reads);
  }

  /** Returns a generator like that of {@link #of}, which waits before its first read. */
  public static Factory after(Duration pause, Function<Written, List<FinalRead>> reads) {
    return new Reads(reads, false, pause);
  }

  /** Returns a generator like that of {@link #of}, whose reads may also run between two faults. */
  public static Factory repeatable(Function<Written, List<FinalRead>> reads) {
    return new Repeatable(of(reads), new Reads(reads, true, Duration.ZERO), false);
  }

  /**
   * The generator of some reads.
   *
   * @param isCheck whether they run between two faults
   */
  private record Reads(Function<Written, List<FinalRead>> chosen, boolean isCheck, Duration pause)
      implements Factory {
    @Override
    public Goal create(History history, Schedule schedule) {
      var all = chosen.apply(new Written(history, schedule.window().start()));
      var due = isCheck ? ReadSample.of(all, history) : all;
      var owed = due.stream().limit(isCheck ? 0 : 1).map(read -> read.op().f()).toList();
      var round = new Round(new Observations(due, schedule, isCheck), Long.MIN_VALUE);
      long begin = schedule.window().start() + pause.toNanos();
      return new Polling(
          due,
          round,
          List.of(),
          Collections.nCopies(schedule.clients(), new Poller(-1, 0, begin, owed)),
          null);
    }
  }

  @Override
  public Optional<Step> due(Context context, Schedule schedule) {
    for (int process : context.free().stream().toArray()) {
      Poller poller = pollers.get(slot(process));
      Queue queue = queues.get(schedule.node(process));
      if (poller.notBefore() > context.time()) {
        continue;
      }
      if (queue.begun < queue.reads.size()) {
        var rest = with(queues, schedule.node(process), new Queue(queue.reads, queue.begun + 1));
        return Optional.of(begin(queue.reads.get(queue.begun), process, rest));
      }
      if (!poller.owed().isEmpty()) {
        return Optional.of(begin(nextOf(poller.owed().get(0), poller.read()), process, queues));
      }
    }
    return Optional.empty();
  }

  @Override
  public LongStream alarms() {
    return LongStream.concat(
        LongStream.of(round.end), pollers.stream().mapToLong(Poller::notBefore));
  }

  @Override
  public long stuckAt(FinalWindow window) {
    return round.observations.with(responses()).progress().stuckAt(window.recovery() / 2);
  }

  private List<Response> responses() {
    var responses = new ArrayList<Response>();
    for (Received one = received; one != null; one = one.earlier) {
      responses.add(one.response);
    }
    Collections.reverse(responses);
    return responses;
  }

  @Override
  public Goal at(Context context, Schedule schedule) {
    long now = context.time();
    if (now < round.end) {
      return this;
    }
    Observations seen = round.observations.with(responses());
    var due =
        IntStream.range(0, schedule.nodes())
            .mapToObj(n -> new Queue(seen.due(n, now, schedule.window().closing()), 0));
    var next = new Round(seen, seen.nextRound(now, schedule.nextPoll(now)));
    return new Polling(reads, next, due.toList(), pollers, null);
  }

  @Override
  public boolean isReached(Context context, Schedule schedule) {
    return received == null
        && Goal.isIdle(context)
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

  private Step begin(int read, int process, List<Queue> rest) {
    var busy = with(pollers, slot(process), pollers.get(slot(process)).beginning(read));
    return new Step(reads.get(read).op(), process, new Polling(reads, round, rest, busy, received));
  }

  @Override
  public Goal after(Op invocation, Op event, Schedule schedule) {
    int slot = slot(event.process());
    Poller poller = pollers.get(slot);
    String f = invocation.f();
    boolean isOwed = event.type() != Op.Type.OK && !round.observations.isCheck();
    Poller after = isOwed ? poller.failed(f, event.time()) : poller.succeeded(f);
    var response =
        new Response(poller.read(), schedule.node(event.process()), invocation.time(), event);
    return new Polling(
        reads, round, queues, with(pollers, slot, after), new Received(response, received));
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
