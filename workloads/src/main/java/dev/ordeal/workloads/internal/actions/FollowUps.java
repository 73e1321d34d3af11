package dev.ordeal.workloads.internal.actions;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.actions.internal.Action.Attempt;
import dev.ordeal.checkers.actions.internal.Flows;
import dev.ordeal.checkers.internal.events.Observers;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.internal.phases.CannotDecide;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.Notation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Generates the requests of the load that follow from others: the steps of a flow, and the repeats
 * of idempotent actions. Each goes to a random client, and so to any node.
 *
 * <p>An indeterminate action is repeated, with exponential backoff, until a response decides it.
 * Faults rarely strike at the right instant, so some requests are also sent twice at once, and some
 * again after their acknowledgement.
 *
 * @param inFlight the request of each busy process
 * @param identified the kinds for which a response has had a generated id
 */
record FollowUps(
    Flows flows,
    List<Request> waiting,
    Map<Integer, Request> inFlight,
    Set<String> identified,
    long draws)
    implements Generator {
  /** One in this many requests is doubled, as many are resent, and as many flows end early. */
  private static final int RARELY = 8;

  private static final long FIRST_BACKOFF = Duration.ofMillis(100).toNanos();

  /** With the backoff, this many repeats outlast a restart of 50 s. */
  private static final int MOST_REPEATS = 9;

  /** Bounds the load that an outage leaves behind. */
  private static final int MOST_WAITING_REPEATS = 100;

  private static final long LONGEST_DELAY = Duration.ofMillis(500).toNanos();

  /**
   * One attempt at an action.
   *
   * @param repeats how many attempts came before it
   * @param isSettled whether the action was acknowledged, and its next steps were planned
   */
  record Request(String kind, Object id, long due, int repeats, boolean isSettled) {
    boolean isOf(Request other) {
      return kind.equals(other.kind) && id.equals(other.id);
    }

    Request again(long time) {
      return new Request(kind, id, time, repeats + 1, isSettled);
    }

    Request settled() {
      return new Request(kind, id, due, repeats, true);
    }
  }

  static Generator of(Flows flows) {
    return new FollowUps(flows, List.of(), Map.of(), Set.of(), 0);
  }

  @Override
  public Next next(Context context) {
    Request first = waiting.stream().min(Comparator.comparingLong(Request::due)).orElse(null);
    if (first == null || context.free().isEmpty()) {
      return new Pending(Long.MAX_VALUE, this);
    } else if (first.due > context.time()) {
      return new Pending(first.due, this);
    }
    int process = context.free().pick(context.random(draws).nextLong());
    var fewer = new ArrayList<>(waiting);
    fewer.remove(first);
    var more = new HashMap<>(inFlight);
    more.put(process, first);
    // A time in the past goes before new actions, which persistent repeats must not starve.
    long time = first.repeats > 1 ? context.time() : first.due;
    return new Emit(
        Op.invoke(first.kind, first.id).withProcess(process).withTime(time),
        new FollowUps(flows, fewer, more, identified, draws + 1));
  }

  @Override
  public Generator update(Context context, Op event) {
    if (event.isNemesis() || Observers.isObservation(event.f())) {
      return this;
    }
    var change = new Change(context.random(draws), event);
    if (event.type().completes()) {
      Optional.ofNullable(change.flying.remove(event.process())).ifPresent(change::complete);
    } else {
      change.begin();
    }
    return new FollowUps(flows, change.queue, change.flying, change.seen, draws + 1);
  }

  /** The state after one event. */
  private final class Change {
    final List<Request> queue = new ArrayList<>(waiting);
    final Map<Integer, Request> flying = new HashMap<>(inFlight);
    final Set<String> seen = new HashSet<>(identified);
    private final RandomGenerator random;
    private final Op event;
    private final Flows.Kind kind;

    Change(RandomGenerator random, Op event) {
      this.random = random;
      this.event = event;
      this.kind = flows.kind(event.f());
    }

    void begin() {
      Request request =
          flying.computeIfAbsent(
              event.process(),
              any -> new Request(event.f(), Objects.requireNonNull(event.value()), 0, 0, false));
      if (kind.isIdempotent() && !request.isSettled && attempts(request) == 1 && isRare()) {
        queue.add(request.again(event.time()));
      }
    }

    private long attempts(Request request) {
      return Stream.concat(queue.stream(), flying.values().stream()).filter(request::isOf).count();
    }

    private boolean isRare() {
      return random.nextInt(RARELY) == 0;
    }

    void complete(Request request) {
      boolean isUndecided =
          event.type() == Op.Type.INFO
              || (request.repeats > 0 && event.cause() == FailureCause.NOT_SENT);
      if (request.isSettled) {
        return;
      } else if (event.type() == Op.Type.OK) {
        entityId(request).ifPresent(id -> settle(request, id));
      } else if (kind.isIdempotent() && isUndecided && attempts(request) == 0) {
        repeat(request);
      }
    }

    private void repeat(Request request) {
      if (request.repeats < MOST_REPEATS) {
        queue.add(request.again(event.time() + (FIRST_BACKOFF << request.repeats)));
      }
      if (queue.stream().filter(one -> one.repeats > 0).count() > MOST_WAITING_REPEATS) {
        queue.remove(Collections.max(queue, Comparator.comparingInt(Request::repeats)));
      }
    }

    /** The response to a repeat may omit the id. */
    private Optional<Object> entityId(Request request) {
      if (!kind.generatesId()) {
        return Optional.of(request.id);
      }
      var id = new Attempt(Op.invoke(request.kind, request.id), event).generatedId();
      if (id.isPresent()) {
        seen.add(request.kind);
      } else if (!seen.contains(request.kind) && request.repeats == 0 && attempts(request) == 0) {
        throw new CannotDecide(
            Gap.Cause.UNREADABLE_HISTORY,
            ("%s was acknowledged without a generated id: %s. Pass generatesId the field or header"
                    + " that has the id, or make the client return op.ok(id)")
                .formatted(request.kind, Notation.value(event.value())));
      }
      return id;
    }

    private void settle(Request request, Object entity) {
      queue.replaceAll(one -> one.isOf(request) ? one.settled() : one);
      flying.replaceAll((process, one) -> one.isOf(request) ? one.settled() : one);
      if (kind.isIdempotent() && isRare()) {
        queue.add(request.settled().again(later()));
      }
      var steps = new ArrayList<>(flows.next(request.kind));
      // A deleted entity can show no loss, so more are left as they are.
      boolean mayDelete = steps.stream().anyMatch(step -> flows.kind(step).deletes());
      if (steps.isEmpty() || (mayDelete ? random.nextBoolean() : isRare())) {
        return;
      }
      long due = later();
      queue.add(new Request(steps.remove(random.nextInt(steps.size())), entity, due, 0, false));
      if (!steps.isEmpty() && random.nextBoolean()) {
        // Most competitors begin at the same instant, and the others at any time.
        long rival = random.nextInt(4) == 0 ? later() : due;
        queue.add(new Request(steps.get(random.nextInt(steps.size())), entity, rival, 0, false));
      }
    }

    /**
     * An immediate request meets the background work of the last. A fault can precede a late one.
     */
    private long later() {
      return event.time() + (random.nextBoolean() ? 0 : random.nextLong(LONGEST_DELAY));
    }
  }
}
