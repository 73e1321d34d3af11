package dev.ordeal.nemesis.internal.schedule;

import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.InjectionId;
import dev.ordeal.checkers.internal.events.RunEvent.Hit;
import dev.ordeal.checkers.internal.events.RunEvent.ListPoints;
import dev.ordeal.checkers.internal.events.RunEvent.PointListing;
import dev.ordeal.checkers.internal.events.RunEvent.Recovered;
import dev.ordeal.checkers.internal.events.RunEvent.Request;
import dev.ordeal.checkers.internal.events.RunEvent.Unwatch;
import dev.ordeal.checkers.internal.events.RunEvent.Watch;
import dev.ordeal.checkers.internal.timeline.PointTable;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Sweep;
import dev.ordeal.nemesis.Timeline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The schedule of a sweep. It repeats three steps: let the system recover, wait for a point that
 * needs a fault, and inject and heal that fault. If no point comes, it restarts nodes for the
 * points of their start-up, and then ends.
 *
 * @param round the number of faults so far
 * @param due when the stage ends; while a fault is injected, the length of the period after it
 * @param running the schedules of single faults that have not ended
 * @param unrestarted the nodes whose start may still reach a point
 * @param isAtStarts whether the running nodes have been given up, and only starts are left
 */
record SweepSchedule(
    Settings settings,
    Stage stage,
    int round,
    long due,
    List<Generator> running,
    Set<String> unrestarted,
    boolean isAtStarts)
    implements Generator {

  /** The least time for which a sweep waits for its next point. */
  private static final long TIMEOUT = Duration.ofSeconds(5).toNanos();

  private static final long FIRST_QUIET = Duration.ofSeconds(2).toNanos();
  private static final long QUIET = Duration.ofMillis(300).toNanos();

  /** The time that a node gets to finish an operation, including what it does in the background. */
  private static final long SETTLING = Duration.ofSeconds(1).toNanos();

  /** How long to wait for the points of a start after the node is ready. */
  private static final long RECOVERY = Duration.ofSeconds(2).toNanos();

  private static final List<String> CRASHES = List.of("kill", "power-loss");

  private static final Duration OTHER_FAULT = Duration.ofMillis(100);

  /**
   * What does not change during a sweep.
   *
   * @param faults the faults by their kind, with the target {@code it}
   * @param timeout how long to wait for a point, in nanoseconds
   */
  record Settings(String text, Map<String, Fault> faults, long timeout, Place place) {}

  enum Stage {
    BEGIN,
    QUIET,
    RECOVERED,
    LISTING,
    WATCH,
    WAITING,
    RESTARTING,
    STRIKING,
    UNWATCH,
    LAST_LIST,
    ENDED
  }

  static Generator of(Sweep sweep, Scope scope) {
    var faults = sweep.faults().stream().collect(Collectors.toMap(Fault::inject, fault -> fault));
    long timeout = Math.max(TIMEOUT, scope.time().toNanos() / 10);
    var settings = new Settings(sweep.text(), faults, timeout, scope.place());
    return new SweepSchedule(settings, Stage.BEGIN, 0, 0, List.of(), Set.of(), false);
  }

  private SweepSchedule in(Stage next, long until) {
    return new SweepSchedule(settings, next, round, until, running, unrestarted, isAtStarts);
  }

  private SweepSchedule with(List<Generator> faults) {
    return new SweepSchedule(settings, stage, round, due, faults, unrestarted, isAtStarts);
  }

  private SweepSchedule with(Set<String> nodes, boolean areStartsLeft) {
    return new SweepSchedule(settings, stage, round, due, running, nodes, areStartsLeft);
  }

  @Override
  public Next next(Context context) {
    var rests = new ArrayList<Generator>();
    long wake = Long.MAX_VALUE;
    for (int at = 0; at < running.size(); at++) {
      Next next = running.get(at).next(context);
      if (next instanceof Emit emit) {
        rests.add(emit.rest());
        rests.addAll(running.subList(at + 1, running.size()));
        return new Emit(emit.op(), with(rests));
      } else if (next instanceof Pending pending) {
        rests.add(pending.rest());
        wake = Math.min(wake, pending.wake());
      }
    }
    return rests.isEmpty() ? with(rests).advance(context) : new Pending(wake, with(rests));
  }

  /** Continues while no fault is active. */
  private Next advance(Context context) {
    long now = context.time();
    return switch (stage) {
      case BEGIN -> emit(list(false), in(Stage.QUIET, now + FIRST_QUIET), context);
      case STRIKING -> in(Stage.QUIET, now + due).advance(context);
      case QUIET ->
          now < due
              ? new Pending(due, this)
              : emit(
                  new Recovered(settings.place.id("check", round)),
                  in(Stage.RECOVERED, 0),
                  context);
      case RECOVERED -> emit(list(isAtStarts), in(Stage.LISTING, 0), context);
      case LISTING -> new Pending(Long.MAX_VALUE, this);
      // Even if no known point is left, the crashes may have kept periodic work from running.
      case WATCH ->
          emit(watch(), in(Stage.WAITING, isAtStarts ? now : now + settings.timeout), context);
      // A node may be ready before it has recovered.
      case RESTARTING -> in(Stage.WAITING, now + RECOVERY).advance(context);
      case WAITING -> now < due ? new Pending(due, this) : restartOrEnd(context);
      case UNWATCH -> emit(new Unwatch(watchId()), in(Stage.LAST_LIST, 0), context);
      case LAST_LIST -> emit(list(false), in(Stage.ENDED, 0), context);
      case ENDED -> new Exhausted();
    };
  }

  private Next restartOrEnd(Context context) {
    var crash = CRASHES.stream().filter(settings.faults::containsKey).findFirst();
    if (unrestarted.isEmpty() || crash.isEmpty()) {
      return in(Stage.UNWATCH, 0).advance(context);
    }
    var others = new TreeSet<>(unrestarted);
    String node = others.first();
    others.remove(node);
    return in(Stage.RESTARTING, 0)
        .with(others, true)
        .starting(crash.get(), node, "restart " + node, 0)
        .next(context);
  }

  private SweepSchedule starting(String kind, String node, String part, long delay) {
    Fault fault = Objects.requireNonNull(settings.faults.get(kind), kind);
    Duration lasting = fault.equals(Fault.delayCall()) ? PointTable.DELAY : OTHER_FAULT;
    var steps = List.of(Timeline.Step.of(Duration.ofNanos(delay), fault, lasting));
    Place place = settings.place.at(part + " " + (round + 1));
    var all = new ArrayList<>(running);
    all.add(OwnOps.of(TimelineSteps.of(steps, one -> FaultOps.of(one).on(node), place)));
    return with(all);
  }

  private Next emit(Request event, SweepSchedule rest, Context context) {
    return context.free().contains(Op.NEMESIS)
        ? new Emit(Timetable.due(event.op(), context.time(), context), rest)
        : new Pending(Long.MAX_VALUE, this);
  }

  private ListPoints list(boolean areStartsLeft) {
    InjectionId id = settings.place.id("points " + stage.ordinal(), round);
    return new ListPoints(id, areStartsLeft, stage == Stage.LAST_LIST);
  }

  private InjectionId watchId() {
    return settings.place.id("sweep", round);
  }

  private Watch watch() {
    return new Watch(watchId(), settings.text, "the faults at points");
  }

  @Override
  public Generator update(Context context, Op event) {
    if (!event.isNemesis()) {
      return this;
    }
    var updated = with(running.stream().map(fault -> fault.update(context, event)).toList());
    if (!event.type().completes()) {
      return updated;
    } else if (EventCodec.mayHold(event.f(), PointListing.class)) {
      return updated.listed(event);
    } else if (EventCodec.decode(event) instanceof Hit hit && hit.id().equals(watchId())) {
      return updated.hit(hit);
    }
    boolean isHeal =
        settings.faults.values().stream().anyMatch(fault -> fault.heal().equals(event.f()));
    // A node that cannot start again has no more points.
    return isHeal && EventCodec.failure(event).isPresent() ? updated.in(Stage.UNWATCH, 0) : updated;
  }

  private SweepSchedule listed(Op event) {
    var nodes = new TreeSet<>(unrestarted);
    EventCodec.decode(event, PointListing.class)
        .ifPresent(listing -> listing.found().forEach(point -> nodes.add(point.node())));
    Stage next = EventCodec.failure(event).isPresent() ? Stage.LAST_LIST : Stage.WATCH;
    return (stage == Stage.LISTING ? in(next, 0) : this).with(nodes, isAtStarts);
  }

  private SweepSchedule hit(Hit hit) {
    if (stage != Stage.WAITING && stage != Stage.RESTARTING) {
      return this;
    }
    String node = hit.node().orElseThrow();
    var nodes = new TreeSet<>(unrestarted);
    if (isAtStarts) {
      nodes.add(node);
    }
    String kind = hit.fault().orElseThrow();
    var struck = starting(kind, node, "point", hit.isIsolated() ? SETTLING : 0);
    // The operations that began before this fault must be finished before the next one.
    long quiet = hit.isIsolated() || isAtStarts ? QUIET : SETTLING;
    return new SweepSchedule(
        settings, Stage.STRIKING, round + 1, quiet, struck.running, nodes, isAtStarts);
  }
}
