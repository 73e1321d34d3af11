package dev.ordeal.workloads.internal;

import dev.ordeal.checkers.internal.timeline.ProgressRate;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the polling in the final phase of a run: what each node has returned for each read so far,
 * and which reads must be repeated next. Instances are immutable.
 *
 * <p>A read is <em>settled</em> when the latest responses of the nodes contain all expected data. A
 * node has <em>confirmed</em> a settled read when it has responded again after a waiting time, the
 * stability period. That period starts when the read settled or when the node first responded,
 * whichever is later. A check between two faults has no such period.
 *
 * <p>It is <em>progress</em> if a node responds to a read for the first time, or returns a new
 * result for an unsettled read. Alternating between known results is none.
 */
final class Observations {
  private static final long NEVER = Long.MIN_VALUE;

  /** How many unsettled reads a node repeats in each round while none of them changes. */
  private static final int SAMPLE = 10;

  /** How often a read that settled late is repeated, in case it reached a good replica by luck. */
  private static final long PROBATION = Duration.ofMillis(100).toNanos();

  /** The completion of a final read at a node, and when that read began. */
  record Response(int read, int node, long begun, Op completion) {}

  /** One node's responses to one read; {@code results} has their hash codes. */
  private record Seen(
      long tried, long first, long begun, @Nullable Op latest, Set<Integer> results) {
    static final Seen NOTHING = new Seen(NEVER, NEVER, NEVER, null, Set.of());

    boolean isChangedBy(Op end) {
      return latest != null
          && end.type() == Op.Type.OK
          && !Objects.equals(latest.value(), end.value());
    }

    Seen after(Response response) {
      Op end = response.completion();
      if (end.type() != Op.Type.OK) {
        return new Seen(response.begun(), first, begun, latest, results);
      }
      var more = new HashSet<>(results);
      more.add(Objects.hashCode(end.value()));
      return new Seen(
          response.begun(), latest == null ? end.time() : first, response.begun(), end, more);
    }
  }

  /** All responses to one read; {@code since} is when it settled after being unsettled. */
  private record State(List<Seen> byNode, boolean isSettled, long since) {}

  private final List<FinalRead> reads;
  private final Schedule schedule;
  private final boolean isCheck;
  private final State[] states;
  private final boolean hasChanged;
  private final ProgressRate progress;

  Observations(List<FinalRead> reads, Schedule schedule, boolean isCheck) {
    this(
        reads,
        schedule,
        isCheck,
        new State[reads.size()],
        false,
        ProgressRate.since(schedule.window().start()));
    var nothing = IntStream.range(0, schedule.nodes()).mapToObj(any -> Seen.NOTHING).toList();
    Arrays.fill(states, new State(nothing, true, NEVER));
  }

  private Observations(
      List<FinalRead> reads,
      Schedule schedule,
      boolean isCheck,
      State[] states,
      boolean hasChanged,
      ProgressRate progress) {
    this.reads = reads;
    this.schedule = schedule;
    this.isCheck = isCheck;
    this.states = states;
    this.hasChanged = hasChanged;
    this.progress = progress;
  }

  /** Returns a copy that includes these responses, which are in the order of the history. */
  Observations with(List<Response> responses) {
    State[] changed = states.clone();
    boolean differs = false;
    ProgressRate rate = progress;
    for (Response response : responses) {
      State before = changed[response.read()];
      changed[response.read()] = after(before, response);
      Seen seen = before.byNode.get(response.node());
      differs |= seen.isChangedBy(response.completion());
      boolean isNew =
          changed[response.read()].byNode.get(response.node()).results.size() > seen.results.size();
      if (isNew && (seen.latest == null || !before.isSettled)) {
        rate = rate.at(response.completion().time());
      }
    }
    return new Observations(reads, schedule, isCheck, changed, differs, rate);
  }

  boolean isCheck() {
    return isCheck;
  }

  ProgressRate progress() {
    return progress;
  }

  private State after(State before, Response response) {
    var byNode = new ArrayList<>(before.byNode);
    byNode.set(response.node(), byNode.get(response.node()).after(response));
    if (response.completion().type() != Op.Type.OK) {
      return new State(byNode, before.isSettled, before.since);
    }
    var latest = new ArrayList<Op>(byNode.size());
    for (Seen seen : byNode) {
      if (seen.latest != null) {
        latest.add(seen.latest);
      }
    }
    boolean isSettled = reads.get(response.read()).isSettled().test(latest);
    boolean settles = isSettled && !before.isSettled;
    return new State(byNode, isSettled, settles ? response.completion().time() : before.since);
  }

  /** Returns whether a node has confirmed every read. */
  boolean isConfirmed(int node) {
    return Arrays.stream(states).allMatch(state -> isConfirmed(state, node));
  }

  private boolean isConfirmed(State state, int node) {
    Seen seen = state.byNode.get(node);
    return isCheck
        ? state.isSettled && (seen.latest != null || isLeftToOthers(state, seen))
        : state.isSettled && seen.latest != null && seen.begun >= confirmable(state, seen);
  }

  /**
   * Under load, a check has just seen each active node serve, so this one may be a standby. Its
   * read is still needed if data is missing.
   */
  private boolean isLeftToOthers(State state, Seen seen) {
    return isCheck
        && state.isSettled
        && seen.tried != NEVER
        && state.byNode.stream().anyMatch(other -> other.latest != null);
  }

  private long confirmable(State state, Seen seen) {
    return Math.max(state.since, seen.first) + schedule.window().stability();
  }

  /**
   * Returns the reads that a node should do now, the most urgent first.
   *
   * <p>The phase cannot end early while any read is unsettled, so a sample of those is enough. All
   * of them are repeated when a result has changed, and once before the deadline.
   */
  List<Integer> due(int node, long now, long closing) {
    var unsettled = new ArrayList<Integer>();
    var probation = new ArrayList<Integer>();
    var others = new ArrayList<Integer>();
    for (int read : leastRecentlyTried(node)) {
      State state = states[read];
      Seen seen = state.byNode.get(node);
      if (seen.latest == null) {
        if (!isLeftToOthers(state, seen)) {
          others.add(read);
        }
      } else if (!state.isSettled) {
        boolean isLastChance = now >= closing && seen.begun < closing;
        if (unsettled.size() < SAMPLE || hasChanged || isLastChance) {
          unsettled.add(read);
        }
      } else if (!isConfirmed(state, node) && now >= confirmable(state, seen)) {
        others.add(read);
      } else if (isOnProbation(state, node) && probation.size() < SAMPLE) {
        probation.add(read);
      }
    }
    unsettled.addAll(others);
    unsettled.addAll(probation);
    return unsettled;
  }

  /**
   * Nodes start at different reads, so that together they cover all of them as soon as possible.
   */
  private List<Integer> leastRecentlyTried(int node) {
    int offset = (int) ((long) node * states.length / schedule.nodes());
    return IntStream.range(0, states.length)
        .mapToObj(read -> (read + offset) % states.length)
        .sorted(Comparator.comparingLong(read -> states[read].byNode.get(node).tried))
        .toList();
  }

  private boolean isOnProbation(State state, int node) {
    return state.isSettled && state.since != NEVER && !isConfirmed(state, node);
  }

  /** Returns when to plan the next round, at the latest at {@code next}. */
  long nextRound(long now, long next) {
    boolean hasProbation = Arrays.stream(states).anyMatch(state -> isOnProbation(state, 0));
    return hasProbation ? Math.min(next, now + PROBATION) : next;
  }
}
